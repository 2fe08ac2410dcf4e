package glomers.workbench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.gallery.SendsOnce;
import glomers.workbench.history.History;
import glomers.workbench.history.Operation;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.network.Network;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledOperation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdict on a program that is correct, except for how n1 treats its final reads. */
class FinalReadCheckTest {
  private static final Duration PATIENCE = Duration.ofSeconds(9);

  record Ping() implements Body {}

  record PingOk() implements Body {}

  record Ts() implements Body {}

  @ParameterizedTest
  @CsvSource({
    "ignores, 0, INVALID, timed out",
    "is late, 0, INVALID, timed out",
    "refuses, 0, INVALID, temporarily-unavailable",
    "asks a peer and gossips, 1, INVALID, timed out",
    "ignores and gossips, 100, INVALID, timed out",
    "asks a peer and ignores, 10, INVALID, timed out",
    "asks a peer, 300, UNKNOWN, latency may be the cause",
    "asks a service, 300, UNKNOWN, latency may be the cause"
  })
  void a_run_without_a_final_read_is_not_valid(
      String habit, int latency, Verdict verdict, String why) {
    Outcome outcome = run(habit, latency, 2);
    assertThat(outcome.verdict()).isEqualTo(verdict);
    assertThat(outcome.workload().verdict()).isEqualTo(Verdict.VALID);
    assertThat(outcome.reason()).contains(outcome.findings().get(0));
    assertThat(outcome.findings().get(0).message()).startsWith("n1's final read").contains(why);
  }

  @Test
  void an_exception_that_explains_the_failed_read_comes_first() {
    Outcome outcome = run("throws", 0, 2);
    assertThat(outcome.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(outcome.findings())
        .extracting(Finding::kind)
        .containsExactly("exception", "no-final-read");
  }

  @Test
  void a_read_that_waits_behind_a_slow_message_blames_nobody() {
    Outcome outcome = run("gets a last message", 7000, 2);
    assertThat(outcome.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(outcome.findings()).extracting(Finding::kind).containsExactly("slow-final-read");
  }

  @ParameterizedTest
  @CsvSource({"ignores once, 4, false", "ignores, 4, true", "ignores, 1, false"})
  void a_node_needs_one_successful_read_if_it_has_any_client(
      String habit, int clients, boolean lacksRead) {
    assertThat(run(habit, 0, clients).has(FindingKind.NO_FINAL_READ)).isEqualTo(lacksRead);
  }

  @ParameterizedTest
  @CsvSource({"10, no-final-read", "3000, slow-final-read"})
  void late_deliveries_excuse_a_timeout_and_a_known_cause_comes_first(long millis, String kind) {
    Scenario scenario = ScenarioBuilder.of(Challenge.C3A).build();
    EventLoop loop = EventLoop.virtual();
    Network network = new Network(loop, scenario.latency(), new Random(0), Journal.NONE, any -> {});
    FinalReadCheck check = new FinalReadCheck(scenario, loop, network);
    History history = new History(loop::now, any -> {});
    history.invoked(0, Operation.READ, Optional.empty());
    history.failed(0, Operation.READ, Optional.empty(), Operation.NO_ANSWER);
    network.lateness().add(0, millis * 1_000_000);
    check.end(history.operations());

    List<Finding> others =
        List.of(new Finding(FindingKind.HELD_BACK, ""), new Finding(FindingKind.NEVER_READ, ""));
    assertThat(check.addTo(others))
        .extracting(Finding::kind)
        .containsExactly("held-back", kind, "never-read");
  }

  private static Outcome run(String habit, long millis, int clients) {

    Schedule oneValue =
        Schedule.of(List.of(new ScheduledOperation(0, "n0", Optional.of(7L))), List.of());
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3B)
            .nodes(2)
            .concurrency(clients)
            .seconds(1)
            .latency(millis)
            .schedule(oneValue)
            .build();
    return Simulation.run(scenario, () -> new Program(habit));
  }

  private static final class Program extends SendsOnce {
    private final String habit;

    private int reads;

    Program(String habit) {
      this.habit = habit;
    }

    @Override
    public void start(Node started, List<String> args) {
      super.start(started, args);
      node.on(Ping.class, request -> node.reply(request, new PingOk()));
    }

    @Override
    protected void broadcast(Request<Body.Broadcast> request) {
      values.add(request.body().message());
      node.reply(request, new Body.BroadcastOk());
      if (node.id().equals("n0")) {
        node.send("n1", request.body());
        if (habit.equals("gets a last message")) {
          node.runLater(Duration.ofSeconds(10), () -> node.send("n1", new Ping()));
        }
      } else if (habit.endsWith("gossips")) {
        node.every(Duration.ofMillis(100), () -> ask("n0", new Ping(), 1, () -> {}));
      }
    }

    @Override
    protected void read(Request<Body.Read> request) {
      Runnable reply = () -> super.read(request);
      boolean behaves = node.id().equals("n0") || (habit.endsWith("once") && reads++ > 0);
      switch (behaves ? "" : habit) {
        case "ignores", "ignores once", "ignores and gossips" -> {}
        case "is late" -> node.runLater(Duration.ofSeconds(6), reply);
        case "refuses" -> node.reply(request, new Body.Error(11, "not today"));
        case "throws" -> throw new IllegalStateException();
        case "asks a peer and ignores", "asks a peer and gossips" ->
            ask("n0", new Ping(), 10, () -> {});
        case "asks a peer" -> ask("n0", new Ping(), 10, reply);
        case "asks a service" ->
            node.runLater(Duration.ofMillis(50), () -> ask("lin-tso", new Ts(), 10, reply));
        default -> reply.run();
      }
    }

    private void ask(String dest, Body body, int times, Runnable then) {
      Runnable next = times == 1 ? then : () -> ask(dest, body, times - 1, then);
      node.rpc(dest, body, PingOk.class, PATIENCE).exceptionally(any -> null).thenRun(next);
    }
  }
}
