package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.BuildCommand;
import glomers.workbench.program.executable.BuiltFile;
import glomers.workbench.program.executable.ProjectFiles;
import glomers.workbench.run.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How {@code learn} follows the source files that a binary's build recorded. */
class RecordedSourcesTest {
  private Path top;
  private ProjectFiles files;
  private Path module;
  private Path main;

  @BeforeEach
  void makeProject(@TempDir Path directory) throws IOException {
    top = directory.toRealPath();
    files = new ProjectFiles(top);
    module = files.file("app/go.mod", 1, "");
    main = files.file("app/main.go", 1, "");
  }

  @Test
  void an_installed_binary_is_old_if_a_recorded_source_is_newer() throws Exception {
    Path binary = goBinary("go/bin/node", main);
    FixedSource source = source(binary, Optional.empty());
    assertThat(source.remark()).isEmpty();
    files.file("app/main.go", 3, "");
    assertThat(source.remark()).get().asString().startsWith("node is older than " + main + ",");
    assertThat(source.watched()).containsExactly(binary);
    assertThat(source.isBuiltHere()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "limits.go, const retries = 3",
    "setup.go, func init() {}",
    "config/limits.go, const Retries = 3"
  })
  void a_go_file_of_a_used_package_counts_although_it_is_not_recorded(String name, String code)
      throws Exception {
    files.file("app/main.go", 1, "import \"app/config\"");
    FixedSource source = source(goBinary("app/node", main), Optional.empty());
    files.file("app/echo.go", 3, "package main\nfunc main() {}\n");
    files.file("app/other/limits.go", 3, "package other\nconst Retries = 3\n");
    assertThat(source.remark().orElse("")).doesNotContain("older");
    files.file("app/" + name, 3, "\n" + code);
    assertThat(source.remark()).get().asString().startsWith("node is older than " + name + ",");
  }

  @Test
  void recorded_sources_and_their_project_stay_watched_after_a_failed_build() throws Exception {
    Path values = files.file("app/store/values.go", 1, "");
    FixedSource source = built(goBinary("go/bin/node", main, values), "rm go/bin/node; false", top);
    assertThat(source.watched()).containsExactlyInAnyOrder(module, main, values);
    source.attempt();
    assertThat(source.watched()).containsExactlyInAnyOrder(module, main, values);
  }

  @Test
  void the_first_build_reveals_what_to_watch() throws Exception {
    goBinary("go/bin/made", main);
    FixedSource source = built(top.resolve("go/bin/node"), "cp go/bin/made go/bin/node", top);
    assertThat(source.watched()).isEmpty();
    source.attempt();
    assertThat(source.watched()).containsExactly(module, main);
  }

  @Test
  void without_a_binary_the_current_project_is_watched_unless_it_is_the_workbook()
      throws Exception {
    FixedSource source = built(top.resolve("go/bin/node"), "false", top.resolve("app"));
    assertThat(source.watched()).containsExactly(module, main);
    files.file("app/common/node.sh", 1, "");
    assertThat(source.watched()).isEmpty();
  }

  @Test
  void a_source_in_the_builds_output_is_not_watched() throws Exception {
    Path binary = goBinary("app/node", main, files.file("app/build/version.go", 1, ""));
    assertThat(built(binary, "true", top).watched()).containsExactly(module, main);
  }

  @Test
  void a_copied_project_ignores_its_records() throws Exception {
    Path copiedModule = files.file("copy/go.mod", 1, "");
    Path copiedMain = files.file("copy/main.go", 3, "");
    FixedSource source = built(goBinary("copy/node", main), "true", top.resolve("app"));
    assertThat(source.watched()).containsExactly(copiedModule, copiedMain);
    assertThat(source.remark()).get().asString().startsWith("node is older than main.go,");
  }

  @Test
  void the_current_project_is_watched_if_the_binary_was_installed_from_another() throws Exception {
    Path copiedModule = files.file("copy/go.mod", 1, "");
    Path copiedMain = files.file("copy/main.go", 3, "");
    FixedSource source = built(goBinary("go/bin/node", main), "false", top.resolve("copy"));
    source.attempt();
    assertThat(source.watched()).containsExactlyInAnyOrder(copiedModule, copiedMain, module, main);
  }

  @Test
  void only_a_file_that_the_binary_uses_keeps_it_from_being_tested() throws Exception {
    files.file("two/Cargo.toml", 1, "");
    Path used = files.file("two/src/bin/node.rs", 1, "");
    files.file("two/src/bin/other.rs", 3, "");
    Path binary = files.program("two/target/debug/node", 2);
    files.file("two/target/debug/node.d", 2, "node: " + used.toString().replace(" ", "\\ "));
    BuildCommand build = new BuildCommand("true", top, top.resolve("store"));
    assertThat(build.run(binary, () -> BuiltFile.of(binary))).isEmpty();
    files.file("two/src/bin/node.rs", 3, "");
    assertThat(build.run(binary, () -> BuiltFile.of(binary)).orElseThrow().lines().get(0))
        .startsWith("node is older than src/bin/node.rs,");
  }

  /** Makes a file that looks as if Go had built it from these sources, at second 2. */
  private Path goBinary(String name, Path... sources) throws IOException {
    Path binary = files.program(name, 2);
    Files.writeString(binary, "/go/runtime/proc.go\0", StandardOpenOption.APPEND);
    for (Path source : sources) {
      Files.writeString(binary, source + "\0", StandardOpenOption.APPEND);
    }
    return Files.setLastModifiedTime(binary, FileTime.fromMillis(2000));
  }

  private FixedSource built(Path binary, String command, Path directory) {
    return source(binary, Optional.of(new BuildCommand(command, directory, top.resolve("store"))));
  }

  private FixedSource source(Path binary, Optional<BuildCommand> build) {
    SystemUnderTest system = SystemUnderTest.executable("node", binary, List.of());
    return new FixedSource(new ProgramSubject(system, top, Timeouts.MAELSTROM, List.of()), build);
  }
}
