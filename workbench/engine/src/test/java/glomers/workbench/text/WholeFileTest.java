package glomers.workbench.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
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
}
