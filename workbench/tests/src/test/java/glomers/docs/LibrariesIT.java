package glomers.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The page on the design lists the libraries beside the workbench, with their licences. */
class LibrariesIT {
  @Test
  void each_library_has_a_row() throws IOException {
    List<String> listed =
        Page.of(PagesTest.HOME.resolve("docs/reference/design.md")).lines().stream()
            .dropWhile(line -> !line.equals("## Libraries"))
            .takeWhile(line -> !line.startsWith("| **In tests only**"))
            .filter(line -> line.startsWith("| "))
            .skip(1)
            .flatMap(line -> Arrays.stream(line.split("\\|", -1)[1].split(",", -1)))
            .map(String::strip)
            .toList();
    try (Stream<Path> jars = Files.list(PagesTest.HOME.resolve("workbench/commands/target/lib"))) {
      assertThat(jars.map(jar -> jar.getFileName().toString().replaceAll("-\\d.*", "")))
          .filteredOn(name -> !name.matches("common|workbench-.*"))
          .containsExactlyInAnyOrderElementsOf(listed);
    }
  }
}
