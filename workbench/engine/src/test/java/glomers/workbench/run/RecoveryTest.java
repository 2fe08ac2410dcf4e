package glomers.workbench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.workbench.checker.Verdict;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.cluster.NodeObserver;
import glomers.workbench.cluster.SimulatedCluster;
import glomers.workbench.finding.Finding;
import glomers.workbench.gallery.SendsOnce;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecoveryTest {
  private static final long TEN_SECONDS = Scenario.seconds(10);

  private static final Scenario SCENARIO =
      scenario(List.of(ScheduledOperation.broadcast(0, "n0", 7)));

  /** When clients and the observer sent a node a request. */
  private final List<Long> requested = new ArrayList<>();

  @Test
  void nobody_sends_the_nodes_anything_in_the_ten_seconds_before_the_last_reads() {
    Outcome outcome = Simulation.run(SCENARIO, () -> new Storing(Habit.PASSES_ON));
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
    assertThat(outcome.quiescence().orElseThrow().quiet()).isTrue();
    assertThat(outcome.quiescence().orElseThrow().afterMillis()).isZero();
    assertThat(requested).hasSize(3);
    assertThat(silenceBeforeLastReads()).isGreaterThanOrEqualTo(TEN_SECONDS);
  }

  @Test
  void in_real_time_it_ends_when_nodes_are_silent_and_show_every_value() throws Exception {
    Outcome outcome = runAsInRealTime(Habit.PASSES_ON);
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
    assertThat(requested).hasSize(5); // the observer read, too
    assertThat(requested.get(4)).isLessThan(Scenario.seconds(3));
  }

  @Test
  void no_observer_advances_what_nodes_see_of_seq_kv() throws Exception {
    runAsInRealTime(Habit.ASKS_SEQ_KV);
    assertThat(requested).hasSize(3);
  }

  @Test
  void reads_do_not_push_a_value_that_waits_for_the_next_message() throws Exception {
    Outcome outcome = runAsInRealTime(Habit.PASSES_ON_WHEN_READ);
    assertThat(outcome.findings()).extracting(Finding::kind).containsExactly("not-everywhere");
    assertThat(requested).hasSize(3);
    assertThat(silenceBeforeLastReads()).isGreaterThanOrEqualTo(TEN_SECONDS);
  }

  @Test
  void if_a_node_does_not_show_what_it_got_ten_silent_seconds_follow() throws Exception {
    Outcome outcome = runAsInRealTime(Habit.STORES_LATER);
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
    assertThat(requested).hasSize(5);
    assertThat(silenceBeforeLastReads()).isGreaterThanOrEqualTo(TEN_SECONDS);
  }

  @Test
  void a_program_that_fetches_values_when_it_is_read_needs_no_silence() throws Exception {
    List<ScheduledOperation> operations = new ArrayList<>();
    for (int value = 0; value < 20; value++) {
      operations.add(ScheduledOperation.broadcast(Scenario.seconds(value * 0.04), "n0", value));
      operations.add(ScheduledOperation.read(Scenario.seconds(value * 0.04 + 0.02), "n1"));
    }
    operations.add(ScheduledOperation.broadcast(Scenario.seconds(0.9), "n0", 20));
    Scenario scenario = scenario(operations);
    Outcome fetches = runAsInRealTime(scenario, Habit.FETCHES_WHEN_READ);
    assertThat(fetches.verdict()).isEqualTo(Verdict.VALID);
    assertThat(requested.get(requested.size() - 1)).isLessThan(Scenario.seconds(3));
    Outcome passesOn = runAsInRealTime(scenario, Habit.PASSES_ON_WHEN_READ);
    assertThat(passesOn.findings()).extracting(Finding::kind).contains("not-everywhere");
  }

  @Test
  void messages_that_the_observer_provokes_are_not_noise_and_are_not_counted() throws Exception {
    Outcome outcome = runAsInRealTime(Habit.TALKS_WHEN_READ);
    assertThat(outcome.quiescence().orElseThrow().quiet()).isTrue();
    assertThat(outcome.findings()).extracting(Finding::kind).isEmpty();
    int finalReads = 2;
    assertThat(outcome.net().servers().sent()).isEqualTo(1 + finalReads);
  }

  private static Scenario scenario(List<ScheduledOperation> operations) {
    return ScenarioBuilder.of(Challenge.NONE)
        .nodes(2)
        .concurrency(2)
        .seconds(1)
        .schedule(Schedule.of(operations, List.of()))
        .build();
  }

  /** The last reads are two, at the same time. */
  private long silenceBeforeLastReads() {
    int last = requested.size() - 1;
    assertThat(requested.get(last)).isEqualTo(requested.get(last - 1));
    return requested.get(last) - requested.get(last - 2);
  }

  private Outcome runAsInRealTime(Habit habit) throws InterruptedException {
    return runAsInRealTime(SCENARIO, habit);
  }

  private Outcome runAsInRealTime(Scenario scenario, Habit habit) throws InterruptedException {

    EventLoop loop = EventLoop.virtual();
    SimulatedCluster cluster =
        new SimulatedCluster(
            loop,
            () -> new Storing(habit),
            List.of(),
            scenario,
            NodeLog.NONE,
            NodeObserver.NONE,
            new ProgramGuard());
    TestRun test = TestRuns.of(scenario, loop, cluster);
    test.shortenRecovery();
    return test.run();
  }

  private enum Habit {
    PASSES_ON,
    /** Wrong: it sends its values to the peer only when it is read. */
    PASSES_ON_WHEN_READ,
    /** It shows what came from a peer five seconds later. */
    STORES_LATER,
    /** It sends its peer a message with each read. */
    TALKS_WHEN_READ,
    /** It also reads from seq-kv. */
    ASKS_SEQ_KV,
    /** It passes nothing on, and asks its peer before it answers a read. */
    FETCHES_WHEN_READ
  }

  private final class Storing extends SendsOnce {
    private final Habit habit;

    Storing(Habit habit) {
      this.habit = habit;
    }

    @Override
    public void start(Node started, List<String> args) {
      super.start(started, args);
      node.on(ReadOk.class, this::receive);
    }

    @Override
    protected void broadcast(Request<Broadcast> request) {
      requested.add(node.nanoTime());
      values.add(request.body().message());
      if (habit == Habit.ASKS_SEQ_KV) {
        node.rpc("seq-kv", new Read(), ReadOk.class, Duration.ofSeconds(1));
      }
      node.reply(request, new BroadcastOk());
      if (habit != Habit.PASSES_ON_WHEN_READ && habit != Habit.FETCHES_WHEN_READ) {
        passOn();
      }
    }

    private void passOn() {
      node.send(node.peers().get(0), new ReadOk(List.copyOf(values)));
    }

    private void receive(Request<ReadOk> request) {
      Duration delay = Duration.ofSeconds(habit == Habit.STORES_LATER ? 5 : 0);
      node.runLater(delay, () -> values.addAll(request.body().messages()));
    }

    @Override
    protected void read(Request<Read> request) {
      if (habit == Habit.FETCHES_WHEN_READ && !node.peers().contains(request.src())) {
        requested.add(node.nanoTime());
        node.rpc(node.peers().get(0), new Read(), ReadOk.class, Duration.ofSeconds(1))
            .thenAccept(ok -> values.addAll(ok.messages()))
            .thenRun(() -> super.read(request));
        return;
      }
      requested.add(node.nanoTime());
      super.read(request);
      if (habit == Habit.PASSES_ON_WHEN_READ || habit == Habit.TALKS_WHEN_READ) {
        passOn();
      }
    }
  }
}
