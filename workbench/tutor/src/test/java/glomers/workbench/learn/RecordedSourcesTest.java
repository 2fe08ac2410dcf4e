package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.executable.BuildCommand;
import glomers.workbench.program.executable.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How {@code learn} follows the source files that a binary's build recorded. */
class RecordedSourcesTest {
  private Path top;
  private ProjectFiles files;
  private Path main;

  @BeforeEach
  void makeProject(@TempDir Path directory) throws IOException {
    top = directory.toRealPath();
    files = new ProjectFiles(top);
    main = files.file("app/main.go", 1, "");
  }

  @Test
  void an_installed_binary_is_old_if_a_recorded_source_is_newer() throws Exception {
    Path binary = goBinary("go/bin/node", main);
    FixedSource source = source(binary, Optional.empty());
    assertThat(source.remark()).isEmpty();
    files.file("app/main.go", 3, "");
    assertThat(source.remark()).get().asString().startsWith("node is older than main.go,");
    assertThat(source.watched()).containsExactly(binary);
    assertThat(source.sources()).containsExactly(main);
  }

  @Test
  void an_old_binary_is_tested_only_if_the_build_has_written_it() throws Exception {
    Path binary = goBinary("app/node", main);
    files.file("app/main.go", 3, "");
    Attempt.Broken attempt = (Attempt.Broken) built(binary, "touch other").attempt();
    assertThat(attempt.status()).isEqualTo(Status.REFUSED);
    assertThat(attempt.lines())
        .containsExactly(
            "node is older than main.go, so you may need to rebuild it.",
            "Nothing was tested, because the build command did not update that file: touch other");
    Files.setLastModifiedTime(goBinary("cached", main), FileTime.fromMillis(1000));
    assertThat(built(binary, "cp -p cached app/node").attempt()).isInstanceOf(Attempt.Ready.class);
  }

  @Test
  void only_a_file_that_the_binary_uses_keeps_it_from_being_tested() throws Exception {
    Path used = files.file("two/src/bin/node.rs", 1, "");
    files.file("two/src/bin/other.rs", 3, "");
    Path binary = files.program("two/target/debug/node", 2);
    files.file("two/target/debug/node.d", 2, "node: " + used.toString().replace(" ", "\\ "));
    assertThat(built(binary, "true").attempt()).isInstanceOf(Attempt.Ready.class);
    files.file("two/src/bin/node.rs", 3, "");
    assertThat(built(binary, "true").attempt()).isInstanceOf(Attempt.Broken.class);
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

  private FixedSource built(Path binary, String command) {
    return source(binary, Optional.of(new BuildCommand(command, top)));
  }

  private FixedSource source(Path binary, Optional<BuildCommand> build) {
    return new FixedSource(Subjects.executable(binary, top), build);
  }
}
