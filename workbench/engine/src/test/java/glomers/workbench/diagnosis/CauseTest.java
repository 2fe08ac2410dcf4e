package glomers.workbench.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.cluster.Silence.Form;
import glomers.workbench.diagnosis.Observation.Sign;
import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.machine.ProcessTree.Activity;
import glomers.workbench.message.Packet;
import glomers.workbench.program.language.Language;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CauseTest {
  private static final Packet REPLY = Packet.of(Message.reply("n0", "c0", 1, new Body.InitOk()));

  /** The times are milliseconds of processor time, and of waiting for a processor. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0   | 0   | READING                         | reply                         | HELD_BACK   | certain
          0   | 0   | READING RUNNING RUNNING         | reply                         | HELD_BACK   | certain
          0   | 0   | UNKNOWN                         | reply NEVER_FLUSHES           | HELD_BACK   | certain
          0   | 0   | UNKNOWN UNKNOWN UNKNOWN         | reply                         | HELD_BACK   | unseen
          100 | 0   | READING                         | reply NEVER_FLUSHES           | SLOW        | unseen
          0   | 400 | READING                         | reply                         | SLOW        | unseen
          0   | 0   | SLEEPING READING                | reply                         | SLOW        | unseen
          0   | 0   | RUNNING RUNNING RUNNING READING | reply                         | SLOW        | unseen
          0   | 0   | READING                         | reply REPLY_WITH_OPEN_INPUT   | SLOW        | unseen
          0   | 0   | READING                         | reply SLOW_HANDLER            | SLOW        | unseen
          0   | 0   | RUNNING RUNNING RUNNING         | STARTED peer                  | SLOW        | unseen
          30  | 0   | UNKNOWN                         | ENDED                         | SLOW        | unseen
          400 | 300 | RUNNING RUNNING RUNNING         | STARTED peer                  | SPINNING    | noticeable
          400 | 0   | UNKNOWN                         | STARTED                       | SPINNING    | noticeable
          0   | 0   | SLEEPING                        | STARTED peer where            | AWAITS_PEER | noticeable
          0   | 0   | READING                         | STARTED where                 | BLOCKED     | certain
          0   | 0   | SLEEPING                        | STARTED                       | BLOCKED     | certain
          0   | 0   | READING                         | STARTED child                 | BLOCKED     | unseen
          0   | 0   | READING                         | STARTED child ENDED           | IDLE        | certain
          0   | 0   | READING                         | STARTED                       | IDLE        | certain
          0   | 0   | UNKNOWN                         | ENDED                         | IDLE        | certain
          0   | 0   | UNKNOWN                         | STARTED                       | IDLE        | unseen
          400 | 0   | RUNNING RUNNING RUNNING         | STARTED SPOKE                 | IDLE        | noticeable
          """)
  void an_observation_has_one_cause(
      long used, long waited, String looks, String facts, Cause.Kind kind, String delay) {
    Cause cause = Cause.of(seen(used, waited, looks, facts));
    assertThat(cause.kind()).isEqualTo(kind);
    assertThat(cause.form() == Form.NAMES_NODE).isEqualTo(cause.sentence().contains("n0"));
    assertThat(cause.form() == Form.ONLY_LOCATION).isEqualTo(facts.contains("where"));
    assertThat(cause.delayNanos())
        .isEqualTo(
            Map.of(
                    "certain",
                    Excuse.NEVER,
                    "noticeable",
                    Excuse.NOTICEABLE,
                    "unseen",
                    Excuse.UNSEEN)
                .get(delay));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0   | READING                 | reply                | n0 replied only after its STDIN was closed.
          0   | SLEEPING                | reply                | It replied eventually, so it may just be slow.
          30  | READING                 | node.py              | Perhaps it was still starting up.
          0   | RUNNING RUNNING RUNNING | STARTED              | Perhaps it is just slow, or waiting
          400 | RUNNING                 | STARTED where        | It was busy, and sent nothing. It is waiting at main.go:4. Perhaps it is stuck in an infinite loop
          400 | RUNNING                 | STARTED node.js      | It was busy, and sent nothing. Perhaps an infinite loop blocked its event loop. JavaScript
          400 | RUNNING                 | node.js              | It was busy, and sent nothing. Perhaps it is stuck in an infinite loop
          0   | SLEEPING                | STARTED node.js      | Perhaps an infinite loop blocked its event loop.
          0   | SLEEPING                | STARTED LOGGED_ERROR | It was sleeping or waiting for a lock instead of reading its STDIN. Perhaps an exception
          0   | READING                 | where peer           | It is waiting at main.go:4.
          0   | READING                 | child                | Perhaps it is blocked waiting for a child process: sleep 8.
          0   | READING                 | ASKED_FIRST ENDED    | It is waiting for more input instead of replying.
          0   | READING                 | ENDED                | After its STDIN was closed, n0 exited without replying. Perhaps its replies were in a buffer
          0   | READING                 | STARTED              | After its STDIN was closed, n0 kept running but did not reply. Perhaps it is stuck, does not read
          """)
  void each_cause_has_its_sentence(long used, String looks, String facts, String sentence) {
    assertThat(Cause.of(seen(used, 0, looks, facts)).sentence()).startsWith(sentence);
  }

  @ParameterizedTest
  @CsvSource({
    "60, 440, LITTLE_CPU, true",
    "40, 460, LITTLE_CPU, true",
    "100, 400, STARTED, false", // the nodes themselves use the processors
    "490, 10, LITTLE_CPU, false" // one node spins, and the other processors are idle
  })
  void a_busy_machine_is_named_but_changes_no_verdict(
      long used, long waited, String fact, boolean isNamed) {
    Cause cause = Cause.of(seen(used, waited, "RUNNING", fact));
    assertThat(cause.sentence().contains("machine is busy")).isEqualTo(isNamed);
    assertThat(cause.sentence().contains("infinite loop")).isEqualTo(!isNamed);
    assertThat(cause.delayNanos())
        .isEqualTo(Cause.of(seen(used, waited, "RUNNING", "")).delayNanos());
  }

  @ParameterizedTest
  @CsvSource({"STARTED ENDED", "SPOKE ENDED"})
  void no_buffer_is_suspected_if_a_node_that_ended_has_sent_a_message(String facts) {
    assertThat(Cause.of(seen(0, 0, "READING", facts)).sentence())
        .isEqualTo("After its STDIN was closed, n0 exited without replying.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          node.py NEVER_FLUSHES | NOT_FLUSHED | Its output was stuck in a buffer. Flush STDOUT after each message: print(..., flush=True).
          node.rb               | HELD_BACK   | Without a flush, replies stay in an output buffer. Flush STDOUT after each message: $stdout.sync = true.
          node.js               | HELD_BACK   | }. The program may have read the requests but then slept or waited
          STARTED               | HELD_BACK   | Go          Flush() on a bufio.Writer
          """)
  void the_advice_about_a_buffer_fits_the_language_and_the_source(
      String facts, FindingKind kind, String advice) {
    Observation seen = seen(0, 0, "READING", "reply " + facts);
    Finding finding = HeldBack.of(seen, Cause.of(seen), true);
    assertThat(finding.what()).isEqualTo(kind);
    assertThat(finding.message())
        .startsWith(
            "n0 held back 1 reply until its STDIN was closed. Its first reply after that was n0 ->"
                + " c0 {")
        .contains(advice);
  }

  /**
   * @param facts signs, the name of a source file, and which other parts the observation has
   */
  private static Observation seen(long used, long waited, String looks, String facts) {
    List<String> all = List.of(facts.split(" "));
    return new Observation(
        "n0",
        TimeUnit.MILLISECONDS.toNanos(used),
        TimeUnit.MILLISECONDS.toNanos(waited),
        Stream.of(looks.split(" ")).map(Activity::valueOf).toList(),
        all.stream()
            .filter(fact -> fact.matches("[A-Z_]+"))
            .map(Sign::valueOf)
            .collect(Collectors.toSet()),
        all.contains("reply") ? List.of(REPLY) : List.of(),
        Optional.of("is waiting at main.go:4").filter(where -> all.contains("where")),
        Optional.of("sleep 8").filter(child -> all.contains("child")),
        all.contains("peer") ? "It asked n1." : "",
        all.stream()
            .filter(fact -> fact.contains("."))
            .findFirst()
            .map(Path::of)
            .flatMap(Language::of));
  }
}
