package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.text.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code analyze} does not blame a program for the effects of Maelstrom's kills and pauses. */
@Tag("golden")
class MaelstromFaultsTest {
  private static final String[] BLAME = {
    "Perhaps", "common cause", "Check when", "right away", "would call it", "We found no cause"
  };

  @TempDir private Path directory;

  @Test
  void a_kill_is_a_crash_from_the_last_message_to_the_new_init() throws Exception {
    unpack("kill");
    assertThat(analyze())
        .contains("n0 crashed at 6.854 s (crash 1), and restarted without the value.")
        .contains("n1, n2 crashed at 15.064 s (crash 2), and restarted without the value.")
        .doesNotContain("partition", "forgotten-value")
        .doesNotContain(BLAME);
    JsonNode faults = results().at("/nemesis/faults");
    assertThat(faults.findValuesAsString("detail")).containsExactly("n0", "n0 n1 n2");
    assertThat(faults.at("/0/end").asLong()).isBetween(9_500_000_000L, 9_700_000_000L);
  }

  @Test
  void a_message_to_a_node_that_is_down_waits_or_is_lost_to_the_crash() throws Exception {
    unpack("kill");
    CommandLineRun.of(directory, "analyze", run().toString(), "--store", store().toString());
    try (Stream<Path> files = Files.walk(store())) {
      Path messages = files.filter(it -> it.endsWith("messages.jsonl")).findFirst().orElseThrow();
      List<String> lines = Files.readAllLines(messages);
      assertThat(lines)
          .anyMatch(it -> it.contains("crash 1"))
          .noneMatch(it -> it.contains("unknown"));
      assertThat(lines)
          .filteredOn(it -> it.contains("\"id\":265,"))
          .singleElement()
          .asString()
          .doesNotContain("crash");
    }
  }

  @Test
  void a_partition_is_not_blamed_for_messages_to_a_node_that_is_down() throws Exception {
    unpack("kill");
    replace("history.edn", ":kill, :value :minority-third", ":start-partition, :value :one");
    replace(
        "history.edn",
        ":kill, :value {}",
        ":start-partition, :value [:isolated {\"n0\" #{\"n1\"}}]");
    JsonNode nemesis = results().path("nemesis");
    assertThat(nemesis.findValuesAsString("fault")).containsExactly("partition", "crash", "crash");
    assertThat(nemesis.path("cut-messages").asInt()).isZero();
  }

  @Test
  void a_reply_that_a_pause_delayed_is_no_mistake() throws Exception {
    unpack("pause");
    assertThat(analyze("--strict"))
        .contains("n0 was paused from 0.399 s to 6.751 s (pause 1), and replied after its client")
        .contains("Maelstrom read nothing more from n0.", "Everything looks good")
        .doesNotContain("no-answer")
        .doesNotContain(BLAME);
  }

  @Test
  void a_late_reply_of_a_node_that_was_not_paused_is_a_mistake() throws Exception {
    unpack("pause");
    replace("history.edn", "{\"n0\" :paused, \"n1\"", "{\"n1\"");
    assertThat(analyze()).contains("Answer each request right away", "(finding: silenced)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          staggered-restarts   | but n2 was down from 1.000 s to 5.000 s (crash 1)  | did not arrive
          waits-for-restart    | delivered at 4.311 s, but n1 was down from 1.000 s | Perhaps
          pause-ended-by-kill  | Answer each request right away                     | silenced-by-fault
          short-pause          | Answer each request right away                     | silenced-by-fault
          silenced-twice       | n0 sent a message to c9, which was not connected   | 2 occurrences
          silenced-then-killed | Nobody sent it to n1, n2 again.                    | stopped reading
          killed-then-silenced | n2 crashed at 1.000 s (crash 1), and restarted     | stopped reading
          """)
  void each_process_of_a_node_is_judged_by_its_own_times(String name, String said, String unsaid)
      throws Exception {
    unpack(name);
    assertThat(analyze() + analyze("--json")).contains(said).doesNotContain(unsaid);
  }

  @Test
  void a_pause_does_not_excuse_a_stray_print() throws Exception {
    unpack("pause");
    String entry =
        """
        2027-01-02 19:29:20,000{GMT}\tWARN\t[n1 stdout] maelstrom.process: Error!
        java.lang.Error: not well-formed JSON:
        got 4
        Did you mean
        """;
    Path log = run().resolve("jepsen.log");
    Files.writeString(log, entry + Files.readString(log));
    assertThat(analyze()).contains("got 4", "(finding: malformed-line)", "n0 was paused");
  }

  @Test
  void a_value_that_waited_for_a_paused_node_gets_no_advice() throws Exception {
    unpack("pause-3b");
    assertThat(analyze("--json"))
        .contains("while n1 was paused (from 0.103 s to 3.277 s)")
        .doesNotContain(BLAME);
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill", "pause", "pause-3b"})
  void an_unknown_fault_is_named_once_and_stops_the_guesses(String name) throws Exception {
    unpack(name);
    replace("history.edn", ":f :" + name.replace("-3b", ""), ":f :freeze");
    assertThat(analyze())
        .containsOnlyOnce("freeze")
        .contains("unknown-fault")
        .doesNotContain(BLAME);
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill", "pause"})
  void without_the_journal_kills_and_pauses_are_unknown(String name) throws Exception {
    unpack(name);
    Directories.delete(run().resolve("net-journal"));
    assertThat(analyze()).containsOnlyOnce("the nemesis did: " + name + ".").doesNotContain(BLAME);
  }

  @Test
  void the_faults_in_our_own_histories_are_not_unknown() throws Exception {
    unpack("kill");
    Directories.delete(run().resolve("net-journal"));
    replace("history.edn", ":f :start", ":f :stop-crash");
    replace("history.edn", ":f :kill", ":f :start-crash");
    assertThat(analyze()).contains("no-messages").doesNotContain("unknown-fault");
  }

  private Path run() {
    return directory.resolve("run");
  }

  private Path store() {
    return directory.resolve("store");
  }

  private void unpack(String name) throws IOException {
    MaelstromStoreTest.store(name, run());
  }

  private void replace(String name, String text, String replacement) throws IOException {
    Path file = run().resolve(name);
    assertThat(file).content().contains(text);
    Files.writeString(file, Files.readString(file).replace(text, replacement));
  }

  private JsonNode results() throws Exception {
    return JsonMapper.shared().readTree(analyze("--json"));
  }

  private String analyze(String... flags) throws Exception {
    Stream<String> words = Stream.of("analyze", run().toString(), "--no-report");
    return CommandLineRun.of(
            directory, Stream.concat(words, Stream.of(flags)).toArray(String[]::new))
        .out();
  }
}
