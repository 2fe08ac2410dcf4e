package glomers.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import glomers.common.node.NodeProgram;
import glomers.common.node.NodeRuntime;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.Init;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Message;
import glomers.common.testing.ConcurrentEnvironment;
import glomers.exercises.antientropy.AntiEntropyBroadcast;
import glomers.exercises.backoff.BackoffBroadcast;
import glomers.exercises.batch.BatchBroadcast;
import glomers.exercises.batchtree.BatchTreeBroadcast;
import glomers.exercises.disk.DiskBroadcast;
import glomers.exercises.group.GroupCommitBroadcast;
import glomers.exercises.peers.PeersBroadcast;
import glomers.exercises.queue.QueueBroadcast;
import glomers.exercises.topology.TopologyBroadcast;
import glomers.part3c.FaultTolerantBroadcast;
import glomers.workbench.checker.Verdict;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.SeedResult;
import glomers.workbench.run.Seeds;
import glomers.workbench.run.Simulation;
import glomers.workbench.run.TargetsResult.Status;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.CrashKind;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Topology;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The solutions of the exercises on the pages do what the pages say. */
class ExercisesTest {
  private static final long SEEDS = 10;

  static List<Supplier<NodeProgram>> solutionsForPartitions() {
    return List.of(
        BackoffBroadcast::new,
        AntiEntropyBroadcast::new,
        BatchBroadcast::new,
        BatchTreeBroadcast::new);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("solutionsForPartitions")
  void a_solution_for_a_network_that_fails_loses_nothing(Supplier<NodeProgram> solution) {
    for (FaultKind[] faults : new FaultKind[][] {{FaultKind.PARTITION}, FaultKind.values()}) {
      Scenario scenario =
          ScenarioBuilder.of(Challenge.C3C).faults(faults).interval(4).strict().build();
      assertThat(Seeds.run(scenario, SEEDS, solution))
          .extracting(SeedResult::verdict)
          .containsOnly(Verdict.VALID);
    }
  }

  @Tag("slow")
  @Test
  void a_disk_keeps_every_value_whatever_fails_beside_the_nodes() {
    Fault.Kind[] all = Fault.Kind.all().toArray(Fault.Kind[]::new);
    assertThat(verdicts(DiskBroadcast::new, all)).containsOnly(Verdict.VALID);
    assertThat(verdicts(GroupCommitBroadcast::new, all)).containsOnly(Verdict.VALID);
  }

  static List<Supplier<NodeProgram>> solutionsThatRetry() {
    return List.of(
        BackoffBroadcast::new,
        BatchBroadcast::new,
        BatchTreeBroadcast::new,
        DiskBroadcast::new,
        PeersBroadcast::new,
        GroupCommitBroadcast::new);
  }

  /** The lesson of chapter 5: a reply counts even if it arrives after the next attempt. */
  @ParameterizedTest
  @MethodSource("solutionsThatRetry")
  void a_solution_stops_sending_even_if_replies_are_slow(Supplier<NodeProgram> solution) {
    Scenario slow =
        ScenarioBuilder.of(Challenge.C3B)
            .nodes(3)
            .seconds(2)
            .latency(1100)
            .seed(1)
            .strict()
            .build();
    Outcome outcome = Simulation.run(slow, solution);
    assertThat(outcome.workload().verdict()).isEqualTo(Verdict.VALID);
    assertThat(outcome.quiescence().orElseThrow().quiet()).isTrue();
  }

  /** {@code EveryCommandTest} does the same for the solutions that have a name. */
  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"linearizable, 3b", "service, crash"})
  void a_solution_passes_every_step(String solution, String challenge, @TempDir Path directory)
      throws Exception {
    try (Stream<Path> files =
        Files.list(Path.of("../../docs/exercises/src/main/java/glomers/exercises", solution))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(file, directory.resolve(file.getFileName()));
      }
    }
    CommandRun run = CommandRun.of(directory, "learn", ".", "--challenge", challenge, "--once");
    assertThat(run.status()).as(run.output()).isZero();
  }

  @Tag("slow")
  @Test
  void peers_hand_over_what_they_have_unless_all_crash_at_once() {
    assertThat(verdicts(PeersBroadcast::new, CrashKind.CRASH)).containsOnly(Verdict.VALID);
    assertThat(verdicts(PeersBroadcast::new, CrashKind.BLACKOUT)).containsOnly(Verdict.INVALID);
  }

  private static List<Verdict> verdicts(Supplier<NodeProgram> solution, Fault.Kind... faults) {
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3C).nemesis(faults).interval(4).strict().build();
    return Seeds.run(scenario, 3 * SEEDS, solution).stream().map(SeedResult::verdict).toList();
  }

  @Test
  void retries_that_back_off_are_fewer_and_last_longer() {
    Scenario scenario = ScenarioBuilder.of(Challenge.C3C).seed(2).build();
    Outcome fixed = Simulation.run(scenario, FaultTolerantBroadcast::new);
    Outcome backoff = Simulation.run(scenario, BackoffBroadcast::new);
    assertThat(backoff.net().servers().sent()).isLessThan(fixed.net().servers().sent());
    assertThat(all(backoff)).isGreaterThan(all(fixed) + 1000);
  }

  @Test
  void a_tree_with_four_branches_meets_the_targets_of_3d() {
    Scenario tree = ScenarioBuilder.of(Challenge.C3D).topology(Topology.TREE4).seed(1).build();
    assertThat(status(Simulation.run(tree, TopologyBroadcast::new))).isEqualTo(Status.MET);
  }

  @RepeatedTest(5)
  void a_queue_loses_nothing_when_many_threads_write_and_read_at_once() throws Exception {
    ConcurrentEnvironment environment = new ConcurrentEnvironment();
    NodeRuntime runtime = new NodeRuntime(environment);
    new QueueBroadcast().start(runtime.node(), List.of());
    runtime.receive(Message.send("c0", "n0", new Init("n0", List.of("n0"))));
    ConcurrentEnvironment.runConcurrently(
        4,
        thread -> {
          for (int i = 0; i < 1000; i++) {
            runtime.receive(Message.send("c" + thread, "n0", new Broadcast(thread * 1000L + i)));
            runtime.receive(Message.send("c" + thread, "n0", new Read()));
          }
        });
    runtime.receive(Message.request("c9", "n0", 1, new Read()));
    assertThat(environment.takeSent())
        .singleElement()
        .satisfies(answer ->
            assertThat(((ReadOk) answer.body()).messages().stream().sorted().toList())
                .isEqualTo(LongStream.range(0, 4000).boxed().toList()));
    assertThat(environment.log()).isEmpty();
  }

  private static long all(Outcome outcome) {
    return outcome.workload().stableLatencies().get("1");
  }

  private static Status status(Outcome outcome) {
    return outcome.targets().orElseThrow().status();
  }
}
