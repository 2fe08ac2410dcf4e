package glomers.workbench.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WholeFileTest {
  @TempDir private Path directory;

  @Test
  void two_writers_of_one_file_do_not_disturb_each_other() throws Exception {
    Path file = directory.resolve("index.html");
    WholeFile.write(
        file,
        out -> {
          out.write("mine");
          WholeFile.write(file, "another's");
          assertThat(file).hasContent("another's");
        });
    assertThat(file).hasContent("mine");
    assertThat(directory.toFile().list()).containsExactly("index.html");
  }

  @Test
  void a_replaced_file_keeps_its_permissions_and_its_link() throws Exception {
    Path real =
        Files.writeString(Files.createDirectory(directory.resolve("in")).resolve("real"), "old");
    Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rwxr-x---"));
    Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("in/real"));
    WholeFile.write(link, "new");
    assertThat(link).isSymbolicLink();
    assertThat(real).hasContent("new");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(real)))
        .isEqualTo("rwxr-x---");
  }

  @Test
  void a_link_to_a_missing_file_creates_that_file() throws Exception {
    Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("missing"));
    WholeFile.write(link, "new");
    assertThat(directory.resolve("missing")).hasContent("new");
  }

  @Test
  void a_failed_write_leaves_the_old_content_and_nothing_else() throws Exception {
    Path file = Files.writeString(directory.resolve("pom.xml"), "old");
    WholeFile.Content full =
        out -> {
          out.write("half");
          throw new IOException("No space left on device");
        };
    assertThatThrownBy(() -> WholeFile.write(file, full))
        .hasMessage(file + " can't be written: No space left on device");
    assertThat(file).hasContent("old");
    assertThat(directory.toFile().list()).containsExactly("pom.xml");
  }

  @Test
  void only_a_regular_file_is_replaced() throws Exception {
    Path empty = Files.createDirectory(directory.resolve("empty"));
    assertThatThrownBy(() -> WholeFile.write(empty, "text"))
        .hasMessageEndingWith("it is not a regular file");
    assertThat(empty).isEmptyDirectory();
  }
}
