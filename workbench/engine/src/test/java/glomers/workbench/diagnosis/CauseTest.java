package glomers.workbench.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.cluster.Silence.Form;
import glomers.workbench.diagnosis.Observation.Sign;
import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Located;
import glomers.workbench.machine.ProcessTree.Activity;
import glomers.workbench.message.Packet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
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
          0   | 0   | UNKNOWN UNKNOWN UNKNOWN         | reply                         | HELD_BACK   | unseen
          100 | 0   | READING                         | reply                         | SLOW        | unseen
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
          0   | 0   | READING                         | STARTED                       | IDLE        | certain
          0   | 0   | UNKNOWN                         | ENDED                         | IDLE        | certain
          0   | 0   | UNKNOWN                         | STARTED                       | IDLE        | unseen
          400 | 0   | RUNNING RUNNING RUNNING         | STARTED SPOKE                 | IDLE        | noticeable
          """)
  void an_observation_has_one_cause(
      long used, long waited, String looks, String facts, Cause.Kind kind, String delay) {
    Cause cause = Cause.of(seen(used, waited, looks, facts));
    assertThat(cause.kind()).isEqualTo(kind);
    assertThat(cause.form() == Form.NAMES_NODE).isEqualTo(cause.sentence().text().contains("n0"));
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
          30  | READING                 | ENDED                | It was still at work, and had not sent anything yet.
          0   | RUNNING RUNNING RUNNING | STARTED              | It was waiting for a processor or a disk.
          400 | RUNNING                 | STARTED where        | It kept computing, but sent nothing. It is waiting at main.go:4. Look for a loop that never ends.
          0   | SLEEPING                | STARTED              | It was sleeping or waiting for a lock instead of reading its STDIN.
          0   | READING                 | where peer           | It is waiting at main.go:4.
          0   | READING                 | ENDED_BY_DUMP ENDED  | It is waiting for more input instead of replying.
          0   | READING                 | ENDED                | After its STDIN was closed, n0 exited without replying. Check that it reads each line, replies, and flushes STDOUT.
          0   | READING                 | STARTED ENDED        | After its STDIN was closed, n0 exited without replying.
          0   | READING                 | SPOKE ENDED          | After its STDIN was closed, n0 exited without replying.
          0   | READING                 | STARTED              | After its STDIN was closed, n0 kept running but did not reply.
          """)
  void each_cause_has_its_sentence(long used, String looks, String facts, String sentence) {
    assertThat(Cause.of(seen(used, 0, looks, facts)).sentence()).hasToString(sentence);
  }

  @ParameterizedTest
  @CsvSource({
    "60, 440, LITTLE_CPU, true",
    "40, 460, LITTLE_CPU, true",
    "100, 400, STARTED, false", // the nodes themselves use the processors
    "490, 10, LITTLE_CPU, false" // one node spins, and the other processors are idle
  })
  void a_busy_machine_is_named_and_excuses_the_node(
      long used, long waited, String fact, boolean isNamed) {
    Cause cause = Cause.of(seen(used, waited, "RUNNING", fact + " where"));
    assertThat(cause.sentence().text().contains("main.go:4")).isEqualTo(used > 50 || isNamed);
    assertThat(cause.sentence().locations()).hasSize(used > 50 || isNamed ? 1 : 0);
    assertThat(cause.sentence().text().contains("machine is busy")).isEqualTo(isNamed);
    assertThat(cause.sentence().text().contains("a loop")).isEqualTo(!isNamed);
    assertThat(cause.delayNanos() == Excuse.STARVED).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /usr/bin/env python3 | Flush STDOUT after each message: print(..., flush=True). If your program does that already
          /usr/bin/env node    | Handle each line as soon as it arrives
          /bin/sh              | Flush STDOUT after each message:~  Go      Flush() on a bufio.Writer~
          """)
  void the_advice_about_a_buffer_fits_the_language(
      String interpreter, String advice, @TempDir Path directory) throws IOException {
    Path script = Files.writeString(directory.resolve("node"), "#!" + interpreter + "\n");
    assertThat(HeldBack.advice(script)).startsWith(advice.replace('~', '\n'));
  }

  /**
   * @param facts signs, and which other parts the observation has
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
        Optional.of(Located.quoting("is waiting at main.go:4"))
            .filter(where -> all.contains("where")),
        all.contains("peer") ? "It asked n1." : "");
  }
}
