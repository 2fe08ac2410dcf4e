package glomers.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Wrong programs and what their traces show. A comment names each faulty line. */
class MarkedLinesTest {
  private static final String FILE = "BroadcastNode.java";

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "captured-countdown, another",
    "expires-by-age, faulty",
    "poll-wrong-end, none",
    "pull-by-maximum, faulty",
    "ring-buffer, faulty",
    "sequence-gap, faulty",
    "suspects-for-ever, another",
    "tree-requeue, faulty",
  })
  void the_trace_shows_the_faulty_line_and_marks_it_or_another_or_none(
      String name, String marked, @TempDir Path directory) throws Exception {
    Path source =
        Files.copy(Path.of("src/test/resources/wrong", name, FILE), directory.resolve(FILE));
    CommandRun run =
        CommandRun.of(directory, "learn", ".", "--challenge", "3c", "--once", "--json");
    JsonNode result = JsonMapper.shared().readTree(run.output());
    JsonNode mark = result.findPath("marked");
    List<String> lines = Files.readAllLines(source);
    assertThat(run.status()).isEqualTo(1);
    int faulty =
        IntStream.range(0, lines.size()).filter(i -> lines.get(i).endsWith("// the mistake")).sum()
            + 1;
    assertThat(result.findPath("trace"))
        .hasSizeLessThanOrEqualTo(20)
        .anyMatch(row -> row.asString().matches("[ >]+" + faulty + "  .*"));
    assertThat(
            mark.isMissingNode()
                ? "none"
                : lines.get(mark.get("line").asInt() - 1).endsWith("// the mistake")
                    ? "faulty"
                    : "another")
        .isEqualTo(marked);
  }

  @Tag("slow")
  @Test
  void the_condition_that_keeps_a_receiver_from_relaying_is_shown_without_a_mark(
      @TempDir Path directory) throws Exception {
    Files.copy(Path.of("src/test/resources/wrong/tree-no-relay", FILE), directory.resolve(FILE));
    assertThat(CommandRun.of(directory, "learn", ".", "--challenge", "3d", "--once").output())
        .containsSubsequence(
            "n1: broadcast 100 from n0", "  56  false: !request.src().equals(neighbours().get(0))");
  }
}
