package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.correct.Scripts;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.BuildCommand;
import glomers.workbench.run.Timeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FixedSourceTest {
  /** The beginning of a compiled program. */
  private static final byte[] ELF = Arrays.copyOf(new byte[] {0x7f, 'E', 'L', 'F', 2, 1, 1}, 64);

  private static final String MAIN = "package main\n\nfunc main() {}\n";

  @TempDir private Path directory;

  @Test
  void a_save_that_makes_a_script_unstartable_is_explained_in_place_of_a_climb() throws Exception {
    Path script = executable("node", "#!/bin/sh\n");
    Subject subject =
        new ProgramSubject(
            SystemUnderTest.executable("node", script, List.of()),
            directory,
            Timeouts.MAELSTROM,
            List.of());
    FixedSource source = new FixedSource(subject);
    assertThat(source.attempt()).isInstanceOf(Attempt.Ready.class);
    Files.writeString(script, "#!/bin/sh\r\n");
    assertThat(((Attempt.Broken) source.attempt()).lines().get(0))
        .startsWith(script + ": its first line has a Windows line ending");
  }

  @Test
  void the_command_that_repeats_a_climb_has_its_flags() {
    Subject subject =
        new ProgramSubject(
            SystemUnderTest.executable("my node", Path.of("my node"), List.of("--fast")),
            directory,
            Timeouts.MAELSTROM,
            List.of("--challenge", "3b"));
    assertThat(subject.climbCommand())
        .isEqualTo("./glomers learn --bin 'my node' --challenge 3b --once -- --fast");
  }

  @Test
  void source_that_must_be_compiled_is_no_program() throws Exception {
    Path main = Files.writeString(directory.resolve("main.go"), "// A node.\npackage main\n");
    assertThat(((Attempt.Broken) source(main, Optional.empty()).attempt()).lines().get(0))
        .startsWith(main + " is Go source code: compile it");
    Path runs = executable("run.go", "//usr/bin/env go run \"$0\"; exit\npackage main\n");
    assertThat(source(runs, Optional.empty()).attempt()).isInstanceOf(Attempt.Ready.class);
  }

  @Test
  void only_files_of_the_program_are_watched() throws Exception {
    Path script = executable("node.py", "#!/usr/bin/env python3\n");
    Path other = Files.writeString(directory.resolve("values.py"), "");
    Files.writeString(directory.resolve("README.md"), "");
    Files.write(directory.resolve("old"), ELF);
    assertThat(source(script, Optional.empty()).watched()).containsExactly(script, other);
  }

  @Test
  void a_compiled_program_is_watched_by_itself_unless_it_is_built_here() throws Exception {
    Path program = Files.write(directory.resolve("node"), ELF);
    Path main = Files.writeString(directory.resolve("main.go"), MAIN);
    Path module = Files.writeString(directory.resolve("go.mod"), "module node");
    FixedSource source = source(program, Optional.empty());
    assertThat(source.watched()).containsExactly(program);
    assertThat(source.file()).contains(main);
    assertThat(source.remark()).get().asString().contains("--build ", "go build -o node .");
    FixedSource built =
        source(
            program, Optional.of(new BuildCommand("true", directory, directory.resolve("store"))));
    assertThat(built.watched()).containsExactly(module, main);
  }

  @Test
  void among_several_programs_a_binarys_files_are_those_that_its_build_recorded() throws Exception {
    Path top = directory.toRealPath();
    Path other =
        Files.writeString(Files.createDirectory(top.resolve("a")).resolve("main.go"), MAIN);
    Path main = Files.writeString(Files.createDirectory(top.resolve("b")).resolve("main.go"), MAIN);
    Path added = Files.writeString(top.resolve("b/added.go"), "");
    Path program = Files.write(top.resolve("node"), ELF);
    Files.writeString(program, "/go/runtime/proc.go\0" + main + "\0", StandardOpenOption.APPEND);
    FixedSource source = source(program, Optional.of(new BuildCommand("true", top, top)));
    assertThat(source.file()).contains(main);
    assertThat(source.runningSources()).containsExactly(main);
    assertThat(SourceExcerpt.of(List.of("a/main.go:3: undefined"), source.sources())).hasSize(1);
    assertThat(source.watched()).contains(other, main, added);
  }

  @Test
  void the_file_to_edit_is_the_outermost_main_file_of_the_binarys_own_project() throws Exception {
    Path top = directory.toRealPath();
    StringBuilder names = new StringBuilder("/go/runtime/proc.go\0");
    for (String name : List.of("app/main.go", "app/a/index.go", "lib/node.go", "copy/main.go")) {
      Files.createDirectories(top.resolve(name).getParent());
      Files.writeString(top.resolve(name), MAIN);
      names.append(name.startsWith("copy") ? "" : top.resolve(name) + "\0");
    }
    for (Path project : List.of(top.resolve("app"), top.resolve("copy"))) {
      Files.writeString(project.resolve("go.mod"), "module node");
      Path program = Files.write(project.resolve("node"), ELF);
      Files.writeString(program, names, StandardOpenOption.APPEND);
      assertThat(source(program, Optional.empty()).file()).contains(project.resolve("main.go"));
    }
  }

  @Test
  void how_to_find_races_is_said_unless_the_program_reports_them() throws Exception {
    Path program = Files.write(directory.resolve("late"), ELF);
    Files.writeString(directory.resolve("main.go"), MAIN);
    Files.writeString(directory.resolve("go.mod"), "module node");
    FixedSource source = source(program, Optional.empty());
    assertThat(source.raceAdvice())
        .get()
        .asString()
        .contains(
            "to detect them, use --build 'cd " + directory + " && go build -race -o late .'.");
    Files.writeString(program, "\0__tsan_read\0", StandardOpenOption.APPEND);
    assertThat(source.raceAdvice()).isEmpty();
    assertThat(source(executable("start", "#!/bin/sh\n"), Optional.empty()).raceAdvice()).isEmpty();
  }

  @Test
  void the_errors_of_a_build_are_the_answer() throws Exception {
    Path program = directory.resolve("node");
    BuildCommand wrong =
        new BuildCommand(
            "echo 'main.go:3: no such name' >&2; exit 2", directory, directory.resolve("store"));
    assertThat(((Attempt.Broken) source(program, Optional.of(wrong)).attempt()).lines())
        .containsExactly(
            "the build failed with exit status 2: " + wrong.line(), "main.go:3: no such name");
    BuildCommand right =
        new BuildCommand(
            "printf '#!/bin/sh\\n' > node; chmod +x node", directory, directory.resolve("store"));
    assertThat(source(program, Optional.of(right)).attempt()).isInstanceOf(Attempt.Ready.class);
    BuildCommand forgets =
        new BuildCommand(
            "rm node; printf '#!/bin/sh\\n' > node", directory, directory.resolve("store"));
    assertThat(((Attempt.Broken) source(program, Optional.of(forgets)).attempt()).lines())
        .containsExactly(
            program + " is not executable: run chmod +x on it",
            "Append '&& chmod +x FILE' to your --build command.");
  }

  @Test
  void a_program_in_typescript_is_watched_where_it_is_built() throws Exception {
    Path types = Files.writeString(directory.resolve("tsconfig.json"), "{}");
    Files.createDirectories(directory.resolve("src"));
    Files.createDirectories(directory.resolve("dist"));
    Path main = Files.writeString(directory.resolve("src/main.mts"), "");
    Path values = Files.writeString(directory.resolve("src/values.tsx"), "");
    Path program = executable("dist/main.mjs", "#!/usr/bin/env node\n");
    FixedSource source = source(program, Optional.empty());
    assertThat(source.watched()).containsExactly(program);
    assertThat(source.file()).contains(main);
    assertThat(source.remark()).get().asString().contains("--build ", "npx tsc");
    FixedSource built =
        source(
            program, Optional.of(new BuildCommand("true", directory, directory.resolve("store"))));
    assertThat(built.watched()).containsExactly(types, main, values);
  }

  @Test
  void a_script_that_starts_a_compiled_program_is_watched_with_it() throws Exception {
    Path program = Files.write(directory.resolve("built"), ELF);
    Path script = executable("node", "#!/bin/sh\nexec \"${0%/*}/built\"\n");
    Path main = Files.writeString(directory.resolve("main.go"), MAIN);
    assertThat(source(script, Optional.empty()).watched()).containsExactly(program, script, main);
    assertThat(
            source(
                    script,
                    Optional.of(new BuildCommand("true", directory, directory.resolve("store"))))
                .watched())
        .containsExactly(script, main);
  }

  @Test
  void an_old_program_is_not_tested_after_a_build_of_another() throws Exception {
    Path program = Files.write(directory.resolve("late"), ELF);
    Files.setLastModifiedTime(program, FileTime.fromMillis(1000));
    Files.writeString(directory.resolve("main.go"), MAIN);
    BuildCommand other = new BuildCommand("touch node", directory, directory.resolve("store"));
    Attempt.Broken attempt = (Attempt.Broken) source(program, Optional.of(other)).attempt();
    assertThat(attempt.status()).isEqualTo(Status.REFUSED);
    assertThat(attempt.lines().get(0))
        .startsWith("late is older than main.go, but was not updated by the build command");
  }

  @ParameterizedTest
  @ValueSource(strings = {"dist/src", "out"})
  void a_script_that_the_build_writes_elsewhere_does_not_exist(String output) throws Exception {
    Files.writeString(directory.resolve("tsconfig.json"), "{}");
    Files.writeString(directory.resolve("main.ts"), "");
    Path program = directory.resolve("dist/main.js");
    String line = "mkdir -p %1$s && touch %1$s/main.js".formatted(output);
    BuildCommand build = new BuildCommand(line, directory, directory.resolve("store"));
    assertThat(((Attempt.Broken) source(program, Optional.of(build)).attempt()).lines())
        .containsExactly(program + " does not exist");
  }

  private Path executable(String name, String text) throws Exception {
    return Scripts.executable(directory.resolve(name), text);
  }

  private FixedSource source(Path program, Optional<BuildCommand> build) {
    return new FixedSource(
        new ProgramSubject(
            SystemUnderTest.executable("node", program, List.of()),
            directory,
            Timeouts.MAELSTROM,
            List.of()),
        build);
  }
}
