package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.correct.Scripts;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.BuildCommand;
import glomers.workbench.program.executable.ProjectFiles;
import glomers.workbench.run.Timeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("environment")
class FixedSourceTest {
  /** The beginning of a compiled program. */
  private static final byte[] ELF = Arrays.copyOf(new byte[] {0x7f, 'E', 'L', 'F', 2, 1, 1}, 64);

  private static final String MAIN = "package main\n\nfunc main() {}\n";

  @TempDir private Path directory;

  @Test
  void a_save_that_makes_a_script_unstartable_is_explained_in_place_of_a_climb() throws Exception {
    Path script = executable("node", "#!/bin/sh\n");
    FixedSource source = source(script, Optional.empty());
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
    assertThat(source.howToRerun()).startsWith("Edit and rebuild");
    FixedSource built = source(program, Optional.of(new BuildCommand("true", directory)));
    assertThat(built.watched()).containsExactly(module, main);
    assertThat(built.file()).contains(main);
  }

  @ParameterizedTest
  @CsvSource({
    "src/main.rs, true",
    "internal/store/values.go, true",
    "Makefile, true",
    "main.o, false",
    "main.d, false",
    ".#main.go, false",
    "target/debug/build/version.rs, false",
    "node_modules/a/index.js, false",
    ".cache/a.go, false",
    "store/a.js, false"
  })
  void with_a_build_the_sources_below_its_directory_are_watched(String name, boolean isWatched)
      throws Exception {
    Path file = new ProjectFiles(directory).file(name, 1, "");
    FixedSource source =
        source(directory.resolve("node"), Optional.of(new BuildCommand("true", directory)));
    assertThat(source.watched().contains(file)).isEqualTo(isWatched);
  }

  @Test
  void a_shell_script_is_neither_run_nor_searched_for_other_files() throws Exception {
    Path script = executable("run.sh", "#!/bin/sh\ntouch \"$0.ran\"; exec java Main.java\n");
    Files.writeString(directory.resolve("Main.java"), "");
    FixedSource source = source(script, Optional.empty());
    assertThat(source.attempt()).isInstanceOf(Attempt.Ready.class);
    assertThat(directory.resolve("run.sh.ran")).doesNotExist();
    assertThat(source.watched()).containsExactly(script);
    assertThat(source.runningSources()).isEmpty();
    assertThat(source.howToRerun()).contains("--build");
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
    FixedSource source = source(program, Optional.of(new BuildCommand("true", top)));
    assertThat(source.file()).contains(main);
    assertThat(source.runningSources()).containsExactly(main);
    assertThat(SourceExcerpt.of(List.of("a/main.go:3: undefined"), source.sources())).hasSize(1);
    assertThat(source.watched()).contains(other, main, added);
  }

  @Test
  void how_to_find_races_is_said_unless_the_program_reports_them() throws Exception {
    Path program = Files.write(directory.resolve("late"), ELF);
    FixedSource source = source(program, Optional.empty());
    assertThat(source.raceAdvice()).get().asString().contains("go build -race");
    Files.writeString(program, "\0__tsan_read\0", StandardOpenOption.APPEND);
    assertThat(source.raceAdvice()).isEmpty();
    assertThat(source(executable("start", "#!/bin/sh\n"), Optional.empty()).raceAdvice()).isEmpty();
  }

  @Test
  void the_errors_of_a_build_are_the_answer() throws Exception {
    Path program = directory.resolve("node");
    BuildCommand wrong = new BuildCommand("echo 'main.go:3: no such name' >&2; exit 2", directory);
    assertThat(((Attempt.Broken) source(program, Optional.of(wrong)).attempt()).lines())
        .containsExactly(
            "the build failed with exit status 2: " + wrong.line(), "main.go:3: no such name");
    BuildCommand right = new BuildCommand("printf '#!/bin/sh\\n' > node; chmod +x node", directory);
    assertThat(source(program, Optional.of(right)).attempt()).isInstanceOf(Attempt.Ready.class);
    BuildCommand forgets = new BuildCommand("rm node; printf '#!/bin/sh\\n' > node", directory);
    assertThat(((Attempt.Broken) source(program, Optional.of(forgets)).attempt()).lines())
        .containsExactly(
            program + " is not executable: run chmod +x on it",
            "Append '&& chmod +x FILE' to your --build command.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"dist/src", "out"})
  void a_script_that_the_build_writes_elsewhere_does_not_exist(String output) throws Exception {
    Files.writeString(directory.resolve("tsconfig.json"), "{}");
    Files.writeString(directory.resolve("main.ts"), "");
    Path program = directory.resolve("dist/main.js");
    String line = "mkdir -p %1$s && touch %1$s/main.js".formatted(output);
    BuildCommand build = new BuildCommand(line, directory);
    assertThat(((Attempt.Broken) source(program, Optional.of(build)).attempt()).lines())
        .containsExactly(program + " does not exist");
  }

  private Path executable(String name, String text) throws Exception {
    return Scripts.executable(directory.resolve(name), text);
  }

  private FixedSource source(Path program, Optional<BuildCommand> build) {
    return new FixedSource(Subjects.executable(program, directory), build);
  }
}
