package glomers.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A listing that a trace cites has the line numbers of the file that the reader runs. That file is
 * in a copy, whose lines differ from those of the part.
 */
class NumberedListingsTest {
  /** The beginning of such a listing's info string. The project's name follows. */
  static final String KIND = "java numbered ";

  /** The line number in a row of a trace, or in a cell of an interleaving's table. */
  private static final Pattern CITED = Pattern.compile("(?m)(?:^ {9,}(?:> )?|\\| )(\\d+)  \\S");

  @TempDir Path directory;

  static Stream<Fence> listings() throws IOException {
    return Fence.all().stream().filter(fence -> fence.info().startsWith(KIND));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("listings")
  void each_line_has_its_number_in_the_readers_copy(Fence listing) throws Exception {
    Shell.in(directory, Optional.empty());
    EditedProject.make(listing, 0, directory);
    Path project = directory.resolve(listing.info().substring(KIND.length()));
    List<String> lines = Files.readAllLines(EditedProject.source(project));
    assertThat(IntStream.range(0, lines.size()).mapToObj(i -> (i + 1) + lines.get(i)))
        .as(listing.place(0))
        .containsSequence(listing.text().lines().toList());
  }

  @Test
  void a_listing_beside_a_trace_has_numbers_and_the_lines_that_the_trace_cites()
      throws IOException {
    int checked = 0;
    for (Fence output : Fence.all()) {
      List<String> cited = CITED.matcher(output.text()).results().map(it -> it.group(1)).toList();
      List<String> listed =
          Fence.of(output.page()).stream()
              .filter(it -> it.section().equals(output.section()) && it.info().startsWith("java"))
              .flatMap(it -> it.text().lines())
              .map(line -> line.split(" ", -1)[0])
              .toList();
      if (output.info().startsWith("console") && !cited.isEmpty() && !listed.isEmpty()) {
        assertThat(listed).as(output.place(0)).containsAll(cited);
        checked++;
      }
    }
    assertThat(checked).isGreaterThanOrEqualTo(3);
  }
}
