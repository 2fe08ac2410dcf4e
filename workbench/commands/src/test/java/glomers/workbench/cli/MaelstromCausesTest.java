package glomers.workbench.cli;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.text.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code analyze} names the mistake in a store of the real Maelstrom as {@code test} would. */
@Tag("golden")
class MaelstromCausesTest {
  private static final Path DEBUG_PRINT = MaelstromStoreTest.LOST.resolveSibling("debug-print");
  private static final String HEAD = "2026-01-02 10:00:01,000{GMT}\tWARN\t[%s] maelstrom.process: ";
  private static final String POINTER = "glomers test --bin FILE\n";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          debug-print       | 0 | malformed-line | n2's STDOUT is not a message (not a JSON object): "got 4"
          prints-a-number   | 0 | malformed-line | n2's STDOUT is valid JSON, but the message or its body is not an object. Maelstrom did not log the line
          greeting          | 1 | malformed-line | : "starting up"
          null-id           | 0 | malformed-line | (id must be a whole number if it is present)
          unknown-dest      | 0 | invalid-dest   | n1 sent a message to "n3", which doesn't exist: n1 -> n3 {
          late-reply        | 0 | silenced       | n1 sent a message to c7, which was not connected: n1 -> c7 {
          silenced-one-node | 0 | silenced       | n1 sent a message to c16, which was not connected
          no-in-reply-to    | 1 | reply-without-in-reply-to | n0 -> c6 {"type":"broadcast_ok"}
          endless-retry     | 0 | not-quiet      | 853 messages per second until the test ended
          java-exception    | 1 | exception      | n0's RPC callback threw NullPointerException at BroadcastNode.java:85
          task-dies         | 1 | exception      | task-dies.py", line 13, in rpc
          go-hello-race     | 1 | invalid-dest   | n16, which Maelstrom had not started yet: n1 -> n16 {"type":"hello"}. Wait for the topology message before sending to other nodes
          body-as-text      | 1 | malformed-line | n0's STDOUT encodes the message or its body as a JSON string instead of an object
          go-crash          | 1 | node-died      | fatal error: concurrent map writes
          logging-json      | 1 | unfinished     | a node did not answer the topology request within 5 s
          availability      | 1 | unavailable    | 68 of 69 operations succeeded, while --availability requires all to succeed
          """)
  void the_cause_comes_first_and_the_verdict_is_maelstroms(
      String store, int verdict, String kind, String text) throws Exception {
    unpack(store);
    CommandLineRun run = analyze("--json");
    JsonNode first = JsonMapper.shared().readTree(run.out()).at("/findings/0");
    assertThat(first.path("kind").asString()).isEqualTo(kind);
    assertThat(first.path("message").asString()).contains(text);
    assertThat(JsonMapper.shared().readTree(run.out()).path("valid?").asBoolean())
        .isEqualTo(verdict == 0);
    assertThat(run.status()).isEqualTo(kind.equals("not-quiet") ? 0 : 1);
  }

  @Test
  void a_run_that_test_would_fail_says_so_in_the_last_line() throws Exception {
    unpack("debug-print");
    assertThat(analyze().out())
        .endsWith("test would call it invalid (finding: malformed-line).\n")
        .doesNotContain(POINTER);
    assertThat(analyze("--strict").out()).doesNotContain("would").contains("Analysis invalid!");
    unpack("endless-retry");
    assertThat(analyze().out()).contains("not-quiet").doesNotContain("would call it invalid");
  }

  @Test
  void only_the_nodes_that_stopped_replying_are_named() throws Exception {
    unpack("silenced-one-node");
    assertGolden("one-node-silenced", analyze().out());
  }

  @Test
  void silence_without_a_cause_leads_to_test() throws Exception {
    unpack("no-flush");
    assertThat(analyze().out()).contains("missing flush", "start too slowly", POINTER);
    String crash = HEAD.formatted("main") + "Node n1 crashed with exit status 1\n";
    writeLog(Files.readString(run().resolve("jepsen.log")) + crash);
    assertThat(analyze().out()).contains("n1 crashed").doesNotContain(POINTER);
    unpack("greeting");
    assertThat(analyze().out()).doesNotContain(POINTER);
  }

  @Test
  void a_wrong_reply_is_found_without_a_history() throws Exception {
    unpack("no-in-reply-to");
    Files.delete(run().resolve("history.edn"));
    assertThat(analyze().out()).contains("reply-without-in-reply-to");
  }

  @Test
  void what_is_refused_while_the_nodes_are_removed_is_no_finding() throws Exception {
    unpack("teardown");
    assertThat(results("--strict").path("findings")).isEmpty();
  }

  @Test
  void one_sentence_tells_of_all_losses_of_a_fan_out() throws Exception {
    unpack("eleven-nodes");
    assertGolden("fan-out", analyze().out());
  }

  @Test
  void an_exception_is_part_of_the_explanation() throws Exception {
    unpack("java-exception");
    assertGolden("exception", analyze().out());
  }

  @Test
  void a_race_in_the_log_of_a_node_is_reported() throws Exception {
    unpack("teardown");
    Files.writeString(run().resolve("node-logs/n3.log"), "WARNING: DATA RACE\n");
    assertThat(analyze().out())
        .contains("n3's own race detector reports a race", "data-race, on n3");
  }

  @Test
  void nothing_is_claimed_about_what_a_node_sent_after_maelstrom_stopped_reading_it()
      throws Exception {
    unpack("java-exception");
    writeLog(HEAD.formatted("n0 stdout") + "Error!\njava.lang.Error: odd\n");
    assertGolden("origin-unread", analyze().out());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Malformed network message. Node n1 tried to send the following message via STDOUT:~~{:src "n1",~ :dest "n0",~ :body {:type "a"},~ :hops 1}~~This is malformed because:~~{:hops disallowed-key} | unknown-key | n1 sent a message with the extra top-level key "hops"
          Malformed network message. Node n1 tried to send the following message via STDOUT:~~{:dest "c1", :body {}}~~This is malformed because: | malformed-line | it has no src
          Malformed network message. Node n1 tried to send the following message via STDOUT:~~{:body {}}~~This is malformed because: | malformed-line | n1's STDOUT is empty
          Malformed network message. Node n1 tried to send the following message via STDOUT:~~{:a b c}~~This is malformed | malformed-line | {:a b c}
          Assert failed: Invalid source for message #maelstrom.net.message.Message{:id 3, :src "", :dest "c1", :body {}} | wrong-src | with src set to "", which doesn't exist
          Assert failed: Invalid dest for message {:id 3, :src "n1", :dest "kv", :body {:a b c}} | invalid-dest | n1 sent a message to "kv"
          No such node in network: "c12" | silenced | n1 sent a message to c12, which was not connected
          Node n1 printed a line to STDOUT which was not well-formed JSON:~No such node in network: "c1"~Did you mean | malformed-line | a JSON object): "No such node
          nth not supported on this type: Character | malformed-line | encodes the message or its body as a JSON string instead of an object
          nobody expected this | malformed-line | this error: a.Error: nobody expected this
          """)
  void each_error_gets_its_finding_in_a_log_of_text_and_of_json(
      String error, String kind, String text) throws Exception {
    unpack("error-text");
    String trace = "a.Error: " + error.replace('~', '\n') + "\n\tat a.b(c.clj:1)\n";
    Map<String, String> entry =
        Map.of("message", "Error!", "thread_name", "n1 stdout", "stack_trace", trace);
    String asText = HEAD.formatted("n1 stdout") + "Error!\n" + trace;
    String asJson = "{\"cut off\n" + JsonMapper.shared().writeValueAsString(entry);
    for (String log : List.of(asText, asText.replace("\n", "\r\n"), asJson)) {
      writeLog(log);
      JsonNode first = results().at("/findings/0");
      assertThat(first.path("kind").asString()).isEqualTo(kind);
      assertThat(first.path("node").asString()).isEqualTo("n1");
      assertThat(first.path("message").asString()).contains(text).doesNotContain("c.clj");
    }
  }

  @Test
  void what_a_node_wrote_on_stderr_is_not_taken_for_maelstroms_words() throws Exception {
    unpack("teardown");
    String own = HEAD.formatted("n1 stderr");
    writeLog(own + "Error!\n" + own + "Node n2 crashed with exit status 1\n");
    assertThat(results().path("findings")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"bytes", "one huge line", "directory"})
  void a_damaged_log_costs_only_what_it_would_have_shown(String damage) throws Exception {
    unpack("availability");
    Path log = run().resolve("jepsen.log");
    Files.delete(log);
    switch (damage) {
      case "bytes" -> Files.copy(run().resolve("net-journal/0.fressian"), log);
      case "directory" -> Files.createDirectory(log);
      default -> Files.writeString(log, "{\"".repeat(1 << 20));
    }
    JsonNode results = results();
    assertThat(results.at("/findings/0/message").asString()).contains("requires more to succeed");
    assertThat(results.at("/availability/valid?").asBoolean(true)).isFalse();
    assertThat(results.at("/net/all/send-count").asInt()).isEqualTo(290);
  }

  @Test
  void the_page_names_the_run_and_not_a_link_that_moves() throws Exception {
    unpack("debug-print");
    Files.createSymbolicLink(directory.resolve("latest"), run());
    String out = CommandLineRun.of(directory, "analyze", "latest").out();
    assertThat(directory.resolve(out.replaceFirst("(?s).*report +(\\S+).*", "$1")))
        .content(UTF_8)
        .contains("20260102T100001")
        .doesNotContain("latest");
  }

  private Path run() {
    return directory.resolve("20260102T100001");
  }

  private void unpack(String name) throws IOException {
    if (Files.exists(run())) {
      Directories.delete(run());
    }
    if (name.equals("debug-print")) {
      MaelstromStoreTest.copy(DEBUG_PRINT, run());
    } else {
      MaelstromStoreTest.store(name, run());
    }
  }

  private void writeLog(String text) throws IOException {
    Files.writeString(run().resolve("jepsen.log"), text);
  }

  private JsonNode results(String... flags) throws Exception {
    String[] all = Stream.concat(Stream.of("--json"), Stream.of(flags)).toArray(String[]::new);
    return JsonMapper.shared().readTree(analyze(all).out());
  }

  private CommandLineRun analyze(String... flags) throws Exception {
    Stream<String> words = Stream.of("analyze", run().toString(), "--no-report");
    return CommandLineRun.of(
        directory, Stream.concat(words, Stream.of(flags)).toArray(String[]::new));
  }
}
