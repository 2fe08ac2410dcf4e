package glomers.workbench.shrink;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.gallery.SendsOnce;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.report.FailureNarrative;
import glomers.workbench.run.AnswersOneRead;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Recordings;
import glomers.workbench.run.RelayNode;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledOperation;
import glomers.workbench.scenario.Topology;
import glomers.workbench.shrink.Shrinker.Progress;
import glomers.workbench.shrink.Shrinker.Shrunk;
import glomers.workbench.text.Line;
import glomers.workbench.values.Recording;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A relay without acknowledgements fails under faults; the smallest scenario shows how few are
 * enough.
 */
@Tag("golden")
class ShrinkerTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 5, 6})
  void a_partition_shrinks_to_one_broadcast_and_one_cut_between_two_nodes(long seed) {
    Shrunk shrunk = shrink(partitioned(seed)).orElseThrow();
    Scenario scenario = shrunk.scenario();
    assertThat(scenario.nodeCount()).isEqualTo(2);
    assertThat(scenario.concurrency()).isEqualTo(2);
    assertThat(scenario.schedule().invocations())
        .as("no read is kept only to make the value count as lost")
        .singleElement()
        .matches(ask -> ask.broadcast().equals(Optional.of(100L)) && ask.atNanos() == 0);
    assertThat(scenario.schedule().scheduledFaults()).hasSize(1);
    assertThat(scenario.schedule().scheduledFaults().get(0).fault())
        .satisfies(fault -> assertThat(fault.links()).hasSize(1));
    assertThat(scenario.timeLimitNanos()).isEqualTo(Scenario.seconds(0.1));
    assertThat(scenario.latency().meanNanos()).isZero();
    assertThat(scenario.topology()).isEqualTo(Topology.GRID);
    assertThat(Failure.of(run(scenario))).isEqualTo(shrunk.failure());
    assertThat(shrunk.runs()).isLessThan(200);
  }

  @Test
  void a_silenced_node_is_a_failure_that_shrinks_even_in_a_test_that_is_not_strict() {
    Scenario scenario = ScenarioBuilder.of(Challenge.C3B).seed(3).build();
    Shrunk shrunk =
        Shrinker.shrink(
                Simulation.run(scenario, AnswersOnceTooLate::new, List.of()),
                Budget.ample(
                    (smaller, journal, loop) -> Simulation.run(smaller, AnswersOnceTooLate::new)),
                Progress.NONE)
            .orElseThrow();
    assertThat(shrunk.failure().kinds()).containsExactly("silenced");
    assertThat(shrunk.scenario().schedule().invocations()).hasSizeLessThan(4);
  }

  @ParameterizedTest
  @CsvSource({"LOSS, 1", "ONE_WAY, 0"})
  void other_faults_that_lose_a_message_shrink_to_a_cut_and_a_replacement_is_named(
      FaultKind fault, int lines) {
    Shrunk shrunk =
        shrink(settings(8).topology(Topology.LINE).strict().faults(fault)).orElseThrow();
    Scenario scenario = shrunk.scenario();
    assertThat(scenario.nodeCount()).isEqualTo(2);
    assertThat(scenario.schedule().scheduledFaults())
        .singleElement()
        .matches(timed -> timed.fault().links().size() == 1);
    String replaced =
        "The workbench replaced one of the test's faults with a simpler one (partition)";
    assertThat(FailureNarrative.of(shrunk, List.of()))
        .filteredOn(line -> line.text().contains(replaced))
        .hasSize(lines);
  }

  @Test
  void the_same_failure_shrinks_to_the_same_in_the_same_steps() {
    List<Scenario> once = new ArrayList<>();
    List<Scenario> again = new ArrayList<>();
    Outcome outcome = run(partitioned(2).build());
    Shrinker.shrink(
        outcome, Budget.ample(ShrinkerTest::run), (runs, smallest) -> once.add(smallest));
    Shrinker.shrink(
        outcome, Budget.ample(ShrinkerTest::run), (runs, smallest) -> again.add(smallest));
    assertThat(once).isEqualTo(again).hasSizeGreaterThan(10);
  }

  @Test
  void a_save_shows_the_smallest_failure_so_far_when_its_events_are_spent() {
    Outcome outcome = run(partitioned(2).build());
    Budget.Runner busy =
        (scenario, journal, loop) -> {
          tick(loop, 40_000);
          return run(scenario, journal, loop);
        };
    Shrunk shrunk = Shrinker.shrink(outcome, Budget.afterSave(busy), Progress.NONE).orElseThrow();
    assertThat(shrunk.runs()).isLessThanOrEqualTo(10);
    assertThat(shrunk.scenario().nodeCount()).isLessThan(outcome.scenario().nodeCount());
    assertThat(Failure.of(run(shrunk.scenario()))).isEqualTo(Failure.of(outcome));
    assertThat(Shrinker.shrink(outcome, Budget.ample(busy), Progress.NONE).orElseThrow().runs())
        .isGreaterThan(20);
  }

  @Test
  void huge_messages_spend_the_budget_of_a_save() {
    Packet huge = Packet.of("n0", "n1", Map.of("padding", "x".repeat(4_000_000)));
    Budget.Runner wordy =
        (scenario, journal, loop) -> {
          journal.sent(0, huge, 0);
          return run(scenario, journal, loop);
        };

    Optional<Shrunk> shrunk =
        Shrinker.shrink(run(partitioned(2).build()), Budget.afterSave(wordy), Progress.NONE);

    assertThat(shrunk.orElseThrow().runs()).isEqualTo(5);
  }

  @Test
  void a_large_cluster_loses_most_nodes_in_one_run() {
    List<Integer> tried = new ArrayList<>();
    Scenario large = settings(0).nodes(25).schedule(Schedule.of(List.of(), List.of())).build();

    Scenario small =
        new FewerNodes().reduce(large, it -> tried.add(it.nodeCount()) && it.nodeCount() >= 6);

    assertThat(small.nodeCount()).isEqualTo(6);
    assertThat(tried).startsWith(4, 8, 7, 6);
  }

  @Test
  void a_try_that_becomes_a_storm_does_not_use_up_the_budget_of_a_save() {
    Budget.Runner stormWithoutFaults =
        (scenario, journal, loop) -> {
          tick(loop, scenario.schedule().scheduledFaults().isEmpty() ? 1_000_000 : 0);
          return run(scenario, journal, loop);
        };
    Outcome outcome = run(partitioned(2).build());
    assertThat(
            Shrinker.shrink(outcome, Budget.afterSave(stormWithoutFaults), Progress.NONE)
                .map(Shrunk::scenario))
        .isEqualTo(shrink(partitioned(2)).map(Shrunk::scenario));
  }

  @Test
  void a_strict_failure_is_named_by_what_its_smallest_case_shows() {
    assertThat(Failure.of(run(partitioned(2).strict().build())).kinds()).contains("lost");
    Shrunk shrunk = shrink(partitioned(2).strict()).orElseThrow();
    assertThat(shrunk.failure().kinds()).containsExactly("not-everywhere");
    assertThat(shrunk.outcome().findings()).hasSize(1);
  }

  @Test
  void a_program_that_fails_by_chance_is_not_shrunk() {
    Outcome outcome = run(partitioned(1).build());
    Outcome good = run(settings(1).build());
    assertThat(
            Shrinker.shrink(
                outcome, Budget.ample((scenario, journal, loop) -> good), Progress.NONE))
        .isEmpty();
  }

  @Test
  void what_did_not_fail_has_nothing_to_shrink() {
    Outcome good = run(settings(1).build());
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Shrinker.shrink(good, Budget.ample(ShrinkerTest::run), Progress.NONE))
        .withMessageContaining("did not fail");
  }

  @Test
  void the_narrative_names_the_operations_the_cuts_and_the_missing_values(@TempDir Path directory)
      throws Exception {
    Shrunk shrunk = shrink(partitioned(1)).orElseThrow();
    Recording run = Recordings.simulate(shrunk.scenario(), RelayNode::new, directory);
    List<Line> story = FailureNarrative.of(shrunk, run.explanations());
    assertGolden("narrative", story.stream().map(Line::whole).toList());
  }

  @Test
  void a_node_without_a_final_read_is_reported_so_and_not_with_an_earlier_read(
      @TempDir Path directory) throws Exception {
    Schedule schedule =
        Schedule.of(
            List.of(
                ScheduledOperation.broadcast(0, "n0", 7),
                ScheduledOperation.read(1_000_000_000L, "n0")),
            List.of());
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3B).nodes(2).seconds(8).schedule(schedule).build();
    Recording run = Recordings.simulate(scenario, AnswersOneRead::new, directory);
    Outcome outcome = run.outcome();
    Failure failure = Failure.of(outcome);
    assertThat(
            FailureNarrative.of(new Shrunk(outcome, failure, List.of(), 1), run.explanations())
                .stream()
                .map(Line::whole)
                .map(String::strip))
        .contains(
            "1.000 s       n0 is asked to read, and shows [7]",
            "at the end    n0 did not answer its final read, n1 shows []")
        .noneMatch(line -> line.contains("n0 shows"));
  }

  @Test
  void a_large_cluster_loses_nodes_before_it_loses_events() {
    Outcome outcome = run(partitioned(1).nodes(8).seconds(4).interval(1).build());
    List<Scenario> failing = new ArrayList<>();

    Shrinker.shrink(outcome, Budget.ample(ShrinkerTest::run), (runs, best) -> failing.add(best));

    assertThat(failing.stream().distinct().toList().get(1).nodeCount()).isLessThan(8);
  }

  private static ScenarioBuilder partitioned(long seed) {
    return settings(seed).faults(FaultKind.PARTITION);
  }

  private static ScenarioBuilder settings(long seed) {
    return ScenarioBuilder.of(Challenge.C3B).topology(Topology.TOTAL).latency(10).seed(seed);
  }

  private static Optional<Shrunk> shrink(ScenarioBuilder settings) {
    return Shrinker.shrink(run(settings.build()), Budget.ample(ShrinkerTest::run), Progress.NONE);
  }

  private static Outcome run(Scenario scenario) {
    return run(scenario, Journal.NONE, EventLoop.virtual());
  }

  private static Outcome run(Scenario scenario, Journal journal, EventLoop loop) {
    return Simulation.run(
        scenario, RelayNode::new, List.of(), call -> {}, journal, NodeLog.NONE, loop);
  }

  /** Adds events to a run, as a program with a busy timer does. */
  private static void tick(EventLoop loop, int times) {
    if (times > 0) {
      loop.after(1, () -> tick(loop, times - 1));
    }
  }

  /** Wrong: it acknowledges its second value when the client is gone. */
  private static final class AnswersOnceTooLate extends SendsOnce {
    @Override
    protected void reply(Request<?> request, Body body) {
      boolean isLate = body instanceof Body.BroadcastOk && values.size() == 2;
      node.runLater(Duration.ofSeconds(isLate ? 6 : 0), () -> super.reply(request, body));
    }
  }
}
