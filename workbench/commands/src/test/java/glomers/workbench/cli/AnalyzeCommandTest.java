package glomers.workbench.cli;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.UserException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("golden")
class AnalyzeCommandTest {
  private static final String GOOD =
      """
      {:type :invoke, :f :broadcast, :value 3, :time 0, :process 0}
      {:type :ok, :f :broadcast, :value 3, :time 1, :process 0}
      {:type :invoke, :f :read, :value nil, :time 2, :process 0}
      {:type :ok, :f :read, :value [3], :time 3, :process 0}
      """;

  private static final String LOST =
      """
      {:type :invoke, :f :read, :value nil, :time 7000000, :process 0}
      {:type :ok, :f :read, :value [], :time 8000000, :process 0}
      """;

  private static final String NEVER_READ =
      """
      {:type :invoke, :f :broadcast, :value 3, :time 0, :process 0}
      {:type :ok, :f :broadcast, :value 3, :time 1, :process 0}
      """;

  @TempDir private Path directory;

  @Test
  void a_valid_history_exits_with_0() throws Exception {
    CommandLineRun run = analyze(GOOD);
    assertThat(run.err()).isEmpty();
    assertGolden("valid", run.out());
    assertThat(run.status()).isZero();
  }

  @Test
  void a_run_of_ours_without_usable_results_is_unknown() throws Exception {
    Files.writeString(directory.resolve("history.jsonl"), asJson(GOOD));
    String[] command = {"analyze", "history.jsonl", "--no-report"};
    assertThat(CommandLineRun.of(directory, command).status()).isZero();
    Files.writeString(directory.resolve("messages.jsonl"), "");
    CommandLineRun missing = CommandLineRun.of(directory, command);
    assertThat(missing.out()).contains("results.json is missing,");
    assertThat(missing.status()).isEqualTo(2);
    Files.writeString(directory.resolve("results.json"), "{\"valid?\": fal");
    CommandLineRun unusable = CommandLineRun.of(directory, command);
    assertThat(unusable.out()).contains("results.json is unusable,");
    assertThat(unusable.status()).isEqualTo(2);
    assertThat(analyze(GOOD).status()).isZero();
  }

  @Test
  void a_run_of_ours_without_results_is_invalid_if_its_history_shows_that() throws Exception {
    Files.writeString(directory.resolve("history.jsonl"), asJson(GOOD.replace("[3]", "[3 4]")));
    Files.writeString(directory.resolve("messages.jsonl"), "");
    CommandLineRun run = CommandLineRun.of(directory, "analyze", "history.jsonl", "--no-report");
    assertThat(run.out()).contains("unexpected-value", "Analysis invalid!");
    assertThat(run.status()).isOne();
  }

  @Test
  void a_stored_finding_named_not_flushed_is_shown() throws Exception {
    Files.writeString(directory.resolve("history.jsonl"), asJson(GOOD));
    String[] command = {"analyze", "history.jsonl", "--no-report", "--json"};
    String finding =
        "\"findings\": [{\"kind\": \"not-flushed\", \"message\": \"n0 held back 1 reply\"}]";
    String results =
        CommandLineRun.of(directory, command)
            .out()
            .replaceFirst("\"findings\" ?: ?\\[ ?]", finding);
    Files.writeString(directory.resolve("results.json"), results);
    assertThat(CommandLineRun.of(directory, command).out())
        .contains("held-back", "n0 held back 1 reply");
  }

  @Test
  void a_stored_run_names_the_same_cause_as_it_did_live_and_its_page_follows_that_value()
      throws Exception {
    Files.writeString(directory.resolve("history.jsonl"), asJson(GOOD.replace("[3]", "[3, 3, 4]")));
    String findings =
        """
        "findings": [{"kind": "duplicate-in-read", "message": "n0 showed value 3 twice"},
                     {"kind": "unexpected-value", "message": "n0 showed value 4"}], "other": [
        """;
    String results = CommandLineRun.of(directory, "analyze", ".", "--no-report", "--json").out();
    Files.writeString(
        directory.resolve("results.json"), results.replaceFirst("\"findings\" ?: ?\\[", findings));
    String out = CommandLineRun.of(directory, "analyze", ".").out();
    assertThat(out)
        .startsWith("Expected no duplicate values in a read, but n0 showed value 3 twice.");
    Path page = directory.resolve(out.replaceFirst("(?s).*\n  report +(\\S+).*", "$1"));
    assertThat(page).content().contains("\"values\":[3],");
  }

  @Test
  void a_lost_value_is_named_and_exits_with_1() throws Exception {
    CommandLineRun run = analyze(GOOD + LOST);
    assertGolden("lost", run.out());
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void half_a_history_is_not_called_good() throws Exception {
    CommandLineRun run =
        analyze(GOOD + "{:type :invoke, :f :broadcast, :value 4, :time 4, :process 0}\n");
    assertGolden("half-a-history", run.out());
    assertThat(run.out()).contains("finding       unfinished\n");
    assertThat(run.status()).isEqualTo(2);
  }

  /** The clients of dead nodes wait in vain. */
  @Test
  void a_history_whose_last_operations_all_got_no_answer_says_since_when() throws Exception {
    String silent =
        """
        {:type :invoke, :f :read, :value nil, :time 200000000, :process %1$s}
        {:type :fail, :f :read, :value nil, :time 5200000000, :process %1$s, :error :net-timeout}
        """;
    CommandLineRun run = analyze(GOOD + silent.formatted(0) + silent.formatted(1));
    assertGolden("no-answer", run.out());
    assertThat(run.out()).contains("finding       no-answer\n");
    assertThat(run.status()).isOne();
    assertThat(analyze(GOOD + silent.formatted(0) + GOOD).out()).doesNotContain("no-answer");
  }

  @Test
  void a_crash_in_the_log_beside_a_history_is_named_and_missing_results_are() throws Exception {
    Files.writeString(
        directory.resolve("jepsen.log"),
        "2026 INFO [jepsen]\n"
            + ":type :node-crashed\n"
            + "Node n0 crashed with exit status 142. Before crashing, it wrote to STDOUT:\n");
    CommandLineRun run = analyze(GOOD);
    assertGolden("node-crashed", run.out());
    assertThat(run.out()).contains("finding       unfinished\n");
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void a_test_that_crashed_after_its_operations_says_why_and_has_no_verdict() throws Exception {
    Files.writeString(directory.resolve("jepsen.log"), CRASH + "java.io.IOException: disk full\n");
    CommandLineRun run = analyze(GOOD);
    assertGolden("test-crashed", run.out());
    assertThat(run.status()).isEqualTo(2);
  }

  @Test
  void odd_reads_are_findings_about_processes_and_fail_the_command() throws Exception {
    String odd = GOOD.replace("[3]", "[3 3 9]");
    CommandLineRun run = analyze(odd);
    assertGolden("odd-reads", run.out());
    assertThat(run.status()).isOne();
    assertThat(analyze(GOOD, "--strict").status()).isZero();
  }

  @Test
  void a_run_of_ours_has_its_stored_explanations_and_page_while_they_fit() throws Exception {
    Files.writeString(
        directory.resolve("results.json"),
        """
        {"valid?": false, "stats": {"count": 3, "ok-count": 3},
         "workload": {"attempt-count": 1, "stable-count": 0, "stale-count": 0, "lost": [3]},
         "explanations": [{"value": 3, "outcome": "lost", "text": ["A stored sentence."]}]}
        """);
    Files.writeString(directory.resolve("report.html"), "");
    Files.writeString(directory.resolve("history.jsonl"), asJson(GOOD + LOST));
    assertThat(CommandLineRun.of(directory, "analyze", "history.jsonl").out())
        .contains("value 3       A stored sentence.\n", "  report        report.html\n")
        .doesNotContain("forgotten-value", "no-messages", "warning");
    assertThat(directory.resolve("store")).doesNotExist();
    Files.writeString(directory.resolve("history.jsonl"), asJson(GOOD));
    assertThat(CommandLineRun.of(directory, "analyze", ".").out()).doesNotContain("A stored");
  }

  /** The first part of the log of a test that came to no operation. */
  private static final String CRASH =
      "2026-01-02 10:00:01,000{GMT}\tWARN\t[jepsen test runner] jepsen.core: Test crashed!\n";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          clojure.lang.ExceptionInfo: Node n2 crashed with exit status 1. Before crashing, it wrote to STDOUT:~~hello~~And to STDERR:~~starting~panic: no map~~goroutine 1 [running]:~~Full STDERR logs are available in /n2.log~ | n2 crashed with exit status 1. From its STDERR: starting panic: no map goroutine 1 [running]:
          clojure.lang.ExceptionInfo: Node n0 crashed with exit status -1. Before crashing, it wrote to STDOUT:~~~~And to STDERR:~~~~Full STDERR logs are available in /n0.log~ | n0 crashed with exit status -1
          clojure.lang.ExceptionInfo: Node n0 crashed with exit status 3. Before crashing, it wrote to STDOUT:~~~~And to STDERR:~~one~the last~~Full STDERR logs are available in /n0.log~ | n0 crashed with exit status 3. From its STDERR: one the last
          clojure.lang.ExceptionInfo: Expected node n1 to respond to an init message, but node did not respond.~{:type :init-failed} | the test crashed: Expected node n1 to respond to an init message, but node did not respond.
          clojure.lang.ExceptionInfo: Client read timeout~\tat maelstrom.workload.broadcast$fn__1$topology_BANG___2.invoke(broadcast.clj:19) | a node did not answer the topology request within 5 s
          java.io.IOException: Cannot run program "/x": error=13, Permission denied~ at java.lang | the test crashed: Cannot run program "/x": error=13, Permission denied
          clojure.lang.ExceptionInfo: Expected node n1 to respond~2026-01-02 x~clojure.lang.ExceptionInfo: Node n1 crashed with exit status 7. Before crashing, it wrote | n1 crashed with exit status 7
          """)
  void a_test_that_crashed_before_its_first_operation_is_invalid_and_its_log_says_why(
      String log, String reason) throws Exception {
    Files.writeString(directory.resolve("jepsen.log"), CRASH + log.replace('~', '\n'));
    String advice =
        reason.matches(".*did not (respond|answer).*")
            ? " next We found no cause for the missing replies."
                + (reason.contains("init") ? " On a busy machine, nodes may start too slowly." : "")
                + " To look for causes such as a missing flush, test the program in the workbench: ./glomers test --bin FILE"
            : "";
    for (String path : List.of(".", "jepsen.log")) {
      CommandLineRun run = CommandLineRun.of(directory, "analyze", path);
      assertThat(run.err()).isEmpty();
      assertThat(run.out().replaceAll("\\s+", " ").replace(" finding unfinished", ""))
          .contains("jepsen.log says: " + reason)
          .contains(advice + " Analysis invalid!")
          .doesNotContain("operations");
      assertThat(run.status()).isEqualTo(1);
    }
    CommandLineRun json = CommandLineRun.of(directory, "analyze", ".", "--json");
    JsonNode results = new JsonMapper().readTree(json.out());
    assertThat(results.path("valid?").asBoolean(true)).isFalse();
    assertThat(results.at("/findings/0/message").asString().replaceAll("\\s+", " "))
        .endsWith(reason);
  }

  @Test
  void a_test_that_was_stopped_before_its_first_operation_has_no_verdict() throws Exception {
    Files.writeString(directory.resolve("jepsen.log"), "2026 INFO jepsen.core: Test version\n");
    Files.createFile(directory.resolve("history.edn"));
    CommandLineRun run = CommandLineRun.of(directory, "analyze", ".");
    assertGolden("stopped", run.out());
    assertThat(run.status()).isEqualTo(2);
  }

  private static final String MALFORMED =
      """
      {:type :invoke, :f :%1$s, :value %2$s, :time 10, :process %3$s}
      {:type :info, :f :%1$s, :value %2$s, :time 11, :process %3$s, :error "indeterminate: Malformed \
      RPC response. Maelstrom sent node n0 the following request:\\n\\n{:type \\"%1$s\\", :msg_id 1}\\n\\n\
      And expected a response of the form:\\n\\n{:type (eq \\"%1$s_ok\\"),\\n :in_reply_to Int}\\n\\n\
      ... but instead received\\n\\n{:in_reply_to 1, :type \\"%4$s\\"}\\n\\nThis is malformed because:\
      \\n\\n%5$s\\n\\nSee doc/protocol.md for more guidance."}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          broadcast_ok | {:message disallowed-key} | a broadcast_ok that Maelstrom rejects because it has the unexpected key "message"
          broadcast_ok | {:msg_id (not (integer? "a")),~ :a disallowed-key} | a broadcast_ok that Maelstrom rejects because it has an invalid value for "msg_id" and has the unexpected key "a"
          ok           | {:type (not (= "broadcast_ok" "ok"))} | a message of type "ok" (expected "broadcast_ok")
          """)
  void malformed_replies_of_one_kind_are_one_line(String type, String why, String words)
      throws Exception {
    String errors = why.replace("\"", "\\\"").replace("~", "\\n");
    CommandLineRun run =
        analyze(
            MALFORMED.formatted("broadcast", 1, 0, type, errors)
                + MALFORMED.formatted("broadcast", 2, 1, type, errors));
    assertThat(run.out().replaceAll("\\s+", " "))
        .contains(" tried): nodes replied with " + words + " (2 times)")
        .doesNotContain("See doc");
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void a_malformed_reply_in_a_valid_history_is_named() throws Exception {
    String errors = "{:messages missing-required-key, :values disallowed-key}";
    CommandLineRun run = analyze(GOOD + MALFORMED.formatted("read", "nil", 0, "read_ok", errors));
    assertGolden("malformed-read", run.out());
    assertThat(run.out()).contains("  malformed-reply");
    assertThat(run.status()).isZero();
  }

  @Test
  void a_value_that_was_never_read_is_named_and_exits_with_2() throws Exception {
    CommandLineRun run = analyze(NEVER_READ);
    assertGolden("never-read", run.out());
    assertThat(run.out()).contains("nothing-stable\n");
    assertThat(run.status()).isEqualTo(2);
  }

  @Test
  void as_json_there_are_the_results_without_the_network() throws Exception {
    CommandLineRun run = analyze(GOOD + LOST, "--json");
    JsonNode results = new JsonMapper().readTree(run.out());
    assertThat(results.propertyNames())
        .containsExactly(
            "stats", "availability", "workload", "valid?", "command", "findings", "explanations");
    assertThat(results.at("/explanations/0/text/0").asString()).contains("process 0");
    assertThat(results.at("/workload/lost/0").asLong()).isEqualTo(3);
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void a_malformed_line_is_named_and_exits_with_254() throws Exception {
    CommandLineRun run = analyze(GOOD + "{:type :ok}\n");
    assertGolden("malformed-line", run.err());
    assertThat(run.out()).isEmpty();
    assertThat(run.status()).isEqualTo(UserException.BAD_ARGUMENTS);
  }

  @ParameterizedTest
  @CsvSource({
    "history.txt, 0\t:invoke\t:read\tnil",
    "jepsen.log, '2026-12-18 06:02:41,123{GMT}\tINFO\t[main] jepsen.core: Test version'"
  })
  void another_file_of_the_store_leads_to_the_history_beside_it(String name, String text)
      throws Exception {
    Files.writeString(directory.resolve("history.edn"), GOOD);
    Files.writeString(directory.resolve(name), text + "\n");
    CommandLineRun run = CommandLineRun.of(directory, "analyze", name);
    assertGolden("not-a-history-" + name, run.err());
    assertThat(run.status()).isEqualTo(UserException.BAD_ARGUMENTS);
  }

  private CommandLineRun analyze(String history, String... flags) throws Exception {
    Files.writeString(directory.resolve("history.edn"), history);
    String[] args = new String[flags.length + 2];
    args[0] = "analyze";
    args[1] = "history.edn";
    System.arraycopy(flags, 0, args, 2, flags.length);
    return CommandLineRun.of(directory, args);
  }

  /** Converts the histories of this class, which have no text and no nested map. */
  private static String asJson(String edn) {
    return edn.replaceAll(":(\\w+) :(\\w+)", "\"$1\": \"$2\"")
        .replaceAll(":(\\w+) ", "\"$1\": ")
        .replaceAll("(\\d) (\\d)", "$1, $2")
        .replace("nil", "null");
  }
}
