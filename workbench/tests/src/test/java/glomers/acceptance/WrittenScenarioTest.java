package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code simulate} prints and draws of a small scenario that lists its operations. */
class WrittenScenarioTest {
  private static final String SAMPLE = RetryingNode.NAME;

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    SAMPLE + ", --brief, 'n0 shows [7, 8], n1 shows [8, 7]', Everything looks good!",
    "relay, --no-report, 'n0 shows [7], n1 shows [8]', Analysis invalid!"
  })
  void its_events_and_last_reads_are_printed_whatever_the_verdict(
      String program, String flag, String last, String verdict) throws Exception {
    List<String> lines = simulate(program, experiment("both-sides"), flag).lines().toList();
    assertThat(lines)
        .containsSubsequence(
            "  0.400 s       n0 is asked to read, and shows [7]", "  at the end    " + last);
    assertThat(lines).last().asString().startsWith(verdict);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--json", "--seeds=2"})
  void flags_with_their_own_output_leave_the_events_out(String flag) throws Exception {
    assertThat(simulate(SAMPLE, experiment("both-sides"), flag))
        .contains(SAMPLE)
        .doesNotContain("is asked to");
  }

  @ParameterizedTest
  @CsvSource({"10, 10", "11, 0"})
  void all_events_are_printed_or_none(int reads, int printed) throws Exception {
    String read = "{'at': '0 s', 'node': 'n0', 'read': true}";
    String scenario =
        "{'operations': %s, 'faults': [{'fault': 'slow', 'from': '0 s', 'to': '1 s'}]}"
            .formatted(Collections.nCopies(reads, read));
    assertThat(simulate(SAMPLE, scenario).lines())
        .filteredOn(line -> line.contains("is asked to"))
        .hasSize(printed);
  }

  @Test
  void drawn_operations_are_not_printed() throws Exception {
    assertThat(simulate(SAMPLE, "{'time-limit': '1 s'}"))
        .contains("looks good")
        .doesNotContain("  at the end  ");
  }

  @ParameterizedTest
  @CsvSource({
    "lost-request, sent",
    "lost-reply, lost sent",
    "both-sides, sent",
    "origin-dies-half-way, ''"
  })
  void only_a_picture_of_two_nodes_has_the_replies_to_its_messages(String name, String arrows)
      throws Exception {
    assertThat(replies(picture(experiment(name)))).isEqualTo(arrows);
  }

  @Test
  void a_fault_that_stops_only_a_reply_is_drawn() throws Exception {
    String picture =
        picture(
            """
            {'node-count': 2, 'latency': '400 ms',
             'operations': [{'at': '0 s', 'node': 'n0', 'broadcast': 7}],
             'faults': [{'fault': 'one-way', 'from': '0.85 s', 'to': '2 s', 'cut': ['n1 -> n0']}]}
            """);
    assertThat(replies(picture)).isEqualTo("sent lost");
    assertThat(picture).contains("one-way 1");
  }

  @Test
  void a_reply_that_comes_later_has_its_own_time() throws Exception {
    String scenario =
        """
        {'node-count': 2, 'latency': '600 ms', 'operations': [
          {'at': '0 s', 'node': 'n1', 'broadcast': 7}, {'at': '0.1 s', 'node': 'n0', 'read': true}]}
        """;
    assertThat(simulate("relay", scenario).lines())
        .contains(
            "  0.000 s       n1 is asked to broadcast 7, and acknowledges it",
            "  0.100 s       n0 is asked to read, and shows [7] at 0.600 s");
  }

  @Test
  void a_crash_in_a_handler_is_drawn_below_its_request() throws Exception {
    String picture =
        picture(
            """
            {'node-count': 2, 'operations': [{'at': '0.1 s', 'node': 'n0', 'broadcast': 7}],
             'faults': [{'fault': 'crash', 'from': '0 s', 'to': '1 s', 'nodes': ['n0'], 'at-output': 2}]}
            """);
    assertThat(y(picture, "n0 crashed")).isGreaterThan(y(picture, "broadcast") + 12);
  }

  /** The program refuses the arguments, which shows what it got without a run. */
  @ParameterizedTest
  @ValueSource(strings = {"simulate", "test"})
  void its_arguments_are_used_unless_the_command_line_has_some(String command) throws Exception {
    String scenario =
        "{'program': '3c', 'args': ['--relay', 'listed'], 'node-count': 1, 'operations': []}"
            .replace('\'', '"');
    CommandRun run = CommandRun.of(directory, command, "3c", "--scenario", scenario);
    assertThat(run.status()).isEqualTo(254);
    assertThat(run.output()).contains("listed");
    run = CommandRun.of(directory, command, "3c", "--scenario", scenario, "--", "--relay", "given");
    assertThat(run.output()).contains("given").doesNotContain("listed");
  }

  private static int y(String picture, String label) {
    return Integer.parseInt(picture.replaceFirst("(?s).*y=\"(\\d+)\">" + label + ".*", "$1"));
  }

  private static String replies(String picture) {
    String group = picture.replaceFirst("(?s).*?(<g class=\"reply\">|$)", "");
    return String.join(
        " ",
        Pattern.compile("<line class=\"(\\w+)")
            .matcher(group)
            .results()
            .map(line -> line.group(1))
            .toList());
  }

  private String picture(String scenario) throws Exception {
    simulate(SAMPLE, scenario, "--svg", "value.svg");
    return Files.readString(directory.resolve("value.svg"));
  }

  private static String experiment(String name) throws Exception {
    return Files.readString(Part.HOME.resolve("docs/experiments/" + name + ".json"));
  }

  private String simulate(String program, String scenario, String... flags) throws Exception {
    Stream<String> words =
        Stream.of("simulate", program, "--scenario", scenario.replace('\'', '"'));
    return CommandRun.of(directory, Stream.concat(words, Stream.of(flags)).toArray(String[]::new))
        .output();
  }
}
