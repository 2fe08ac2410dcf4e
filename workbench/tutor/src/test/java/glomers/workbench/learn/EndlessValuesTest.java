package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.correct.CorrectProgram;
import glomers.workbench.finding.Finding;
import glomers.workbench.gallery.SendsOnce;
import glomers.workbench.journal.Journal;
import glomers.workbench.learn.steps.Check;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The step about silence remarks on nodes that never stop sending values. */
class EndlessValuesTest {
  private static final Ladder LADDER = Ladder.to(Challenge.C3C);
  private static final Step QUIET = Climbs.step(LADDER, "quiet");

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "all, true",
    "first, true",
    "last, true",
    "all for five seconds, false",
    "digest, false",
    "nothing, false"
  })
  void only_values_that_never_stop_get_the_remark(String sends, boolean isRemarked)
      throws Exception {
    assertThat(remarks(Subjects.simulated("mine", () -> new Ticker(sends))))
        .hasSize(isRemarked ? 1 : 0);
  }

  @Test
  void the_remark_has_the_rate_and_both_meanings() throws Exception {
    assertThat(remarks(Subjects.simulated("mine", () -> new Ticker("all"))).get(0).message())
        .containsPattern("They sent 2[34]\\.\\d such messages per second")
        .contains(
            "]}\nThat is fine if your nodes gossip on purpose",
            "they should stop once acknowledged");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          is silent    | false | n\\d did not reply to it\\.
          replies      | false | n\\d replied with \\{"type":"got","in_reply_to":\\1}\\.
          replies late | true  | n\\d replied with .*\\. The library in n\\d reports: the reply is ignored because its RPC timed out after 1000 ms\\.
          other type   | true  | n\\d replied with .*\\. The library in n\\d reports: an RPC fails because it expects got, but .*
          sends        | true  | n\\d did not reply to it, but sent back \\{"type":"got"}\\. The library .*: no handler for got\\.
          """)
  void the_remark_says_what_came_back_for_a_request(
      String receiver, boolean hasFailed, String facts) throws Exception {
    Subject subject = Subjects.simulated("mine", () -> new Ticker("all", receiver));
    assertThat(remarks(subject).get(0).message())
        .containsPattern(
            "\"msg_id\":(\\d+)}\n" + facts + (hasFailed ? "\nIf these" : "\nThat is fine"));
  }

  @Test
  void a_message_that_crossed_the_request_did_not_come_back_for_it() throws Exception {
    Subject subject = Subjects.simulated("mine", () -> new Ticker("all and the time", "is silent"));
    assertThat(remarks(subject).get(0).message()).contains(" did not reply to it.\n");
  }

  @Test
  void a_run_of_processes_has_the_remark_too() throws Exception {
    assertThat(remarksAsProcess(Subjects.simulated("mine", () -> new Ticker("all"))))
        .extracting(Finding::kind)
        .containsExactly("endless-values");
  }

  @ParameterizedTest
  @CsvSource({"sends soon, got", "sends late, numbers_ok"})
  void an_acknowledgement_that_is_not_a_reply_is_quoted_although_a_process_takes_time(
      String receiver, String type) throws Exception {
    List<Finding> remarks =
        remarksAsProcess(Subjects.simulated("mine", () -> new Ticker("all", receiver)));
    assertThat(remarks.get(0).message()).contains("but sent back {\"type\":\"" + type + "\"}");
  }

  @Test
  void of_the_correct_programs_only_those_that_gossip_all_their_values_get_it() throws Exception {
    List<String> remarked = new ArrayList<>();
    for (CorrectProgram one : CorrectProgram.all()) {
      String[] args = one.args().toArray(String[]::new);
      if (!remarks(Subjects.simulated("mine", one.program(), args)).isEmpty()) {
        remarked.add(one.program().get().getClass().getSimpleName());
      }
    }
    assertThat(remarked).containsExactly("PullsOnly", "PullsOnly", "PushesAll", "PushesAll");
  }

  /** Leaves out the step's seeds, which take longer. */
  private List<Finding> remarks(Subject subject) throws Exception {
    Check first = QUIET.check() instanceof Check.All all ? all.checks().get(0) : QUIET.check();
    StepReport report = Climbs.check(LADDER, "quiet", first, subject, directory);
    assertThat(report.passed()).isTrue();
    return report.remarks();
  }

  /** Simulates the run that is meant for processes. */
  private List<Finding> remarksAsProcess(Subject simulated) throws Exception {
    Subject subject = new Subjects.Fake(simulated.program(), simulated::run);
    return QUIET
        .check()
        .real()
        .get(0)
        .start(subject, directory, Journal.NONE)
        .remarks(LADDER.judge(QUIET));
  }

  private record Numbers(List<Long> numbers) implements Body {}

  private record Got() implements Body {}

  private record NumbersOk() implements Body {}

  private record Clock(long time) implements Body {}

  /** Passes a client's value on once, and sends its peers some numbers four times a second. */
  private static final class Ticker extends SendsOnce {
    private static final long CLOCK = 9_000_000;

    private final String sends;
    private final String receiver;

    Ticker(String sends) {
      this(sends, "");
    }

    /** The numbers are an RPC, and {@code receiver} says what their receiver does. */
    Ticker(String sends, String receiver) {
      this.receiver = receiver;
      this.sends = sends;
      values = new ArrayList<>();
    }

    @Override
    public void start(Node started, List<String> args) {
      super.start(started, args);
      node.on(
          Numbers.class,
          request -> {
            switch (receiver) {
              case "replies" -> node.reply(request, new Got());
              case "replies late" ->
                  node.runLater(Duration.ofSeconds(2), () -> node.reply(request, new Got()));
              case "other type" -> node.reply(request, new Body.BroadcastOk());
              case "sends" -> node.send(request.src(), new Got());
              case "sends soon" ->
                  node.runLater(Duration.ofMillis(2), () -> node.send(request.src(), new Got()));
              case "sends late" ->
                  node.runLater(
                      Duration.ofMillis(50), () -> node.send(request.src(), new NumbersOk()));
              default -> {}
            }
          });
      node.on(Clock.class, request -> {});
      node.on(NumbersOk.class, request -> {});
      tick(0);
    }

    private void tick(int number) {
      if (!values.isEmpty()) {
        tell(new Numbers(numbers(number)));
        if (sends.equals("all and the time")) {
          tell(new Clock(CLOCK + number));
        }
      }
      node.runLater(Duration.ofMillis(250), () -> tick(number + 1));
    }

    private List<Long> numbers(int tick) {
      List<Long> all = List.copyOf(values);
      return switch (sends) {
        case "all" -> all;
        case "all and the time" -> Stream.concat(all.stream(), Stream.of(CLOCK + tick)).toList();
        case "first" -> List.of(all.getFirst());
        case "last" -> List.of(all.getLast());
        case "all for five seconds" -> tick < 20 ? all : List.of();
        case "digest" -> List.of((long) all.size(), Collections.min(all), Collections.max(all));
        default -> List.of();
      };
    }

    private void tell(Body body) {
      for (String peer : node.peers()) {
        if (body instanceof Numbers && !receiver.isEmpty()) {
          node.rpc(peer, body, Got.class, Duration.ofSeconds(1)).handle((got, error) -> got);
        } else {
          node.send(peer, body);
        }
      }
    }
  }
}
