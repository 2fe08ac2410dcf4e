package glomers.workbench.crash;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.Topology;
import glomers.common.protocol.Body.TopologyOk;
import glomers.workbench.checker.Verdict;
import glomers.workbench.crash.DiskNode.Mistake;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.journal.Journal;
import glomers.workbench.message.Packet;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.RelayNode;
import glomers.workbench.run.SampleProgram;
import glomers.workbench.run.Simulation;
import glomers.workbench.run.TestRuns;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.CrashKind;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class CrashTest {
  private static final long TENTH = Scenario.millis(100);

  @Tag("slow")
  @Test
  void nothing_is_found_in_a_program_that_syncs_before_it_acknowledges() {
    Scenario scenario = weather().strict().build();
    assertThat(runs(scenario, 30, DiskNode::correct))
        .allSatisfy(outcome -> assertThat(outcome.findings()).isEmpty())
        .allMatch(outcome -> outcome.verdict() == Verdict.VALID);
  }

  @ParameterizedTest
  @EnumSource
  void a_program_without_a_disk_loses_values(CrashKind kind) {
    Scenario scenario = ScenarioBuilder.of(Challenge.C3B).nemesis(kind).build();
    assertThat(runs(scenario, 10, RelayNode::new))
        .allMatch(outcome -> outcome.verdict() == Verdict.INVALID);
  }

  /** All of the last reads begin at once, and Jepsen's checker believes the last one. */
  @Test
  void the_node_that_lost_a_value_counts_even_if_another_is_read_after_it() {
    Outcome outcome =
        run(RelayNode::new, fault(CrashKind.CRASH, 1, 2, 0, "n0"), broadcast(0, "n1", 7));
    assertThat(outcome.workload().verdict()).isEqualTo(Verdict.VALID);
    assertThat(outcome.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(outcome.reason()).map(Finding::what).contains(FindingKind.NOT_EVERYWHERE);
  }

  /** The value is on its way to n0 at the moment when n0 is started. */
  @Test
  void a_node_that_comes_back_gets_its_topology_before_anything_else() {
    assertThat(log(List.of(fault(CrashKind.CRASH, 1, 2, 0, "n0")), broadcast(2, "n1", 7)))
        .filteredOn(line -> line.contains("n0"))
        .containsExactly(
            "0 n0 found []",
            "0 n0 got topology",
            "1 n0 (crashed)",
            "2 n0 (started again)",
            "2 n0 found []",
            "2 n0 got topology",
            "7 n0 got 7");
  }

  @Test
  void two_crashes_at_a_time_keep_a_node_down_until_the_last_ends() {
    assertThat(
            log(
                List.of(
                    fault(CrashKind.CRASH, 1, 3, 0, "n0"),
                    fault(CrashKind.BLACKOUT, 2, 5, 0, "n0", "n1"),
                    fault(CrashKind.CRASH, 4, 4, 0, "n0")),
                broadcast(0, "n1", 7)))
        .filteredOn(line -> line.contains("n0 ("))
        .containsExactly("1 n0 (crashed)", "5 n0 (started again)");
  }

  @Test
  void a_crash_takes_what_was_not_synced() {
    ScheduledFault blackout = fault(CrashKind.BLACKOUT, 1, 2, 0, "n0", "n1");
    ScheduledOperation seven = broadcast(0, "n0", 7);
    assertThat(run(() -> new DiskNode(Mistake.WITHOUT_SYNC), blackout, seven).workload().lost())
        .hasSize(1);
    assertThat(run(DiskNode::correct, blackout, seven).workload().lost()).isEmpty();
  }

  /** Output 1 is the reply, 2 the sync, and 3 the message to n1. */
  @Test
  void a_crash_in_a_handler_stops_it_at_one_of_its_outputs() {
    Supplier<NodeProgram> repliesFirst = () -> new DiskNode(Mistake.REPLIES_FIRST);
    ScheduledOperation seven = broadcast(0, "n0", 7);
    assertThat(run(repliesFirst, fault(CrashKind.CRASH, 0, 1, 1, "n0"), seven).stats().all().info())
        .as("there is no reply")
        .isEqualTo(1);
    assertThat(run(repliesFirst, fault(CrashKind.CRASH, 0, 1, 2, "n0"), seven).workload().lost())
        .as("there is a reply, and nothing on the disk")
        .hasSize(1);
    assertThat(run(repliesFirst, fault(CrashKind.CRASH, 0, 1, 3, "n0"), seven).workload().lost())
        .as("both are there")
        .isEmpty();
  }

  @Test
  void half_of_what_is_written_at_the_crash_is_on_the_disk() {
    List<String> found = new ArrayList<>();
    SampleProgram writesThree =
        (node, args) -> {
          found.add(node.disk().records().toString());
          node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
          node.on(
              Broadcast.class,
              request -> {
                List.of("first", "second", "third").forEach(node.disk()::append);
                node.disk().sync();
                found.add("not reached");
              });
        };
    run(() -> writesThree, fault(CrashKind.CRASH, 0, 1, 1, "n0"), broadcast(0, "n0", 7));
    assertThat(found).containsExactly("[]", "[]", "[first]");
  }

  /** Else a late reply to an earlier life would answer another request. */
  @Test
  void no_request_of_a_node_has_the_id_of_an_earlier_one() {
    List<String> requests = new ArrayList<>();
    Journal journal =
        new Journal() {
          @Override
          public void sent(long id, Packet packet, long time) {
            if (packet.src().startsWith("n") && !packet.isReply() && packet.msgId().isPresent()) {
              requests.add(packet.src() + " " + packet.msgId().getAsLong());
            }
          }

          @Override
          public void add(Entry entry) {}
        };
    Simulation.run(weather().build(), DiskNode::correct, List.of(), operation -> {}, journal);
    assertThat(requests).hasSizeGreaterThan(100).doesNotHaveDuplicates();
  }

  @Tag("slow")
  @Test
  void the_schedule_of_a_run_repeats_it() {
    for (Outcome outcome : runs(weather().build(), 30, () -> new DiskNode(Mistake.REPLIES_FIRST))) {
      Scenario written =
          ScenarioBuilder.of(outcome.scenario()).schedule(outcome.schedule()).build();
      Outcome again = Simulation.run(written, () -> new DiskNode(Mistake.REPLIES_FIRST));
      assertThat(again.schedule().scheduledFaults())
          .as("seed " + outcome.scenario().seed())
          .isEqualTo(outcome.schedule().scheduledFaults());
      assertThat(again.schedule()).isEqualTo(outcome.schedule());
      assertThat(again.workload()).isEqualTo(outcome.workload());
    }
  }

  @Test
  void a_short_test_has_a_crash_too() {
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3B).seconds(1).nemesis(CrashKind.CRASH).build();
    assertThat(runs(scenario, 20, DiskNode::correct))
        .allMatch(outcome -> outcome.injectedFaults().size() > 0);
  }

  /** The node is down from 2 to 5, and gets a value at 6. A crash ends an earlier pause. */
  @ParameterizedTest
  @CsvSource({"3, 9, 9", "5, 9, 9", "6, 9, 9", "3, 4, 6", "1, 9, 6"})
  void a_node_that_is_down_is_paused_as_soon_as_it_is_up(long from, long to, long handled) {
    ScheduledFault pause =
        new ScheduledFault(from * TENTH, to * TENTH, Fault.stop(FaultKind.PAUSE, List.of("n0"), 0));
    assertThat(log(List.of(fault(CrashKind.CRASH, 2, 5, 0, "n0"), pause), broadcast(6, "n1", 7)))
        .contains("5 n0 got topology", handled + " n0 got 7");
  }

  private static ScenarioBuilder weather() {
    return ScenarioBuilder.of(Challenge.C3B)
        .nemesis(
            CrashKind.CRASH,
            CrashKind.BLACKOUT,
            FaultKind.PARTITION,
            FaultKind.LOSS,
            FaultKind.PAUSE)
        .interval(3);
  }

  private static List<Outcome> runs(Scenario scenario, long seeds, Supplier<NodeProgram> program) {
    return LongStream.range(0, seeds)
        .mapToObj(seed -> Simulation.run(scenario.withSeed(seed), program))
        .toList();
  }

  /** What the nodes log, with tenths of a second. */
  private static List<String> log(List<ScheduledFault> faults, ScheduledOperation operation) {
    List<String> log = new ArrayList<>();
    TestRuns.logged(
        scenario(faults, operation),
        DiskNode::correct,
        (node, now, text) -> log.add(now / TENTH + " " + node + " " + text));
    return log;
  }

  private static Outcome run(
      Supplier<NodeProgram> program, ScheduledFault fault, ScheduledOperation operation) {
    return Simulation.run(scenario(List.of(fault), operation), program);
  }

  private static Scenario scenario(List<ScheduledFault> faults, ScheduledOperation operation) {
    return ScenarioBuilder.of(Challenge.C3B)
        .nodes(2)
        .schedule(Schedule.of(List.of(operation), faults))
        .seconds(1)
        .build();
  }

  /** Times are in tenths of a second. */
  private static ScheduledFault fault(
      CrashKind kind, long from, long to, int atOutput, String... nodes) {
    return new ScheduledFault(from * TENTH, to * TENTH, Fault.stop(kind, List.of(nodes), atOutput));
  }

  private static ScheduledOperation broadcast(long at, String node, long value) {
    return ScheduledOperation.broadcast(at * TENTH, node, value);
  }
}
