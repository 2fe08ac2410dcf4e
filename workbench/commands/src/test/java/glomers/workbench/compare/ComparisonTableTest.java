package glomers.workbench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body;
import glomers.workbench.console.Paint;
import glomers.workbench.journal.RetransmissionCounter;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.RelayNode;
import glomers.workbench.run.SampleProgram;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Link;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

/** The problem in a row of a comparison is what decided its verdict. */
class ComparisonTableTest {
  private static final long SECOND = Scenario.seconds(1);

  @Test
  void a_valid_row_has_no_problem() {
    assertThat(why(schedule(), RelayNode::new)).isEmpty();
  }

  @Test
  void verdicts_are_in_colour_and_keep_their_column() {
    List<ComparisonTable.Row> rows =
        List.of(
            row(run(schedule(), RelayNode::new)),
            row(run(schedule(cut("n1", "n0")), RelayNode::new)));
    String coloured = ComparisonTable.of(rows, new Paint(Ansi.ON));

    assertThat(coloured)
        .contains(" \u001b[32mvalid\u001b[0m         0 ", " \u001b[31minvalid\u001b[0m       1 ");
    assertThat(coloured.replaceAll("\\e\\[\\d+m", ""))
        .isEqualTo(ComparisonTable.of(rows, new Paint(Ansi.OFF)));
  }

  @Test
  void missing_values_are_counted_and_get_their_cause() {
    assertThat(why(schedule(cut("n1", "n0")), RelayNode::new))
        .isEqualTo("1 value is missing: the cause");
  }

  @Test
  void what_makes_a_row_unknown_is_said_before_any_other_finding() {
    Outcome outcome =
        Simulation.run(
            ScenarioBuilder.of(Challenge.C3B).nodes(1).faults(FaultKind.LOSS).build(),
            RelayNode::new);
    assertThat(why(outcome))
        .isEqualTo("--nemesis loss affected nothing, so this test says nothing about that fault");
  }

  @Test
  void the_finding_that_decides_the_verdict_goes_before_those_that_only_stand_beside_it() {
    Outcome outcome =
        Simulation.run(
            ScenarioBuilder.of(Challenge.C3B).nodes(2).seconds(0).build(),
            SampleProgram.stateless(ComparisonTableTest::chat));
    assertThat(outcome.findings().get(0).kind()).isEqualTo("reply-without-in-reply-to");
    assertThat(why(outcome)).startsWith("no client broadcast");
  }

  @Test
  void a_loss_beside_an_exception_names_that_finding() {
    Supplier<NodeProgram> program =
        SampleProgram.stateless((node, args) -> {
          new RelayNode().start(node, args);
          node.runLater(
              Duration.ofSeconds(1),
              () -> {
                throw new IllegalStateException("no retry");
              });
        });
    assertThat(why(schedule(cut("n1", "n0")), program))
        .isEqualTo("1 value is missing: the cause (finding: exception)");
  }

  @Test
  void a_long_reason_ends_with_its_last_whole_sentence() {
    String tooLong = "x".repeat(201);
    assertThat(ComparisonTable.shortened("One. Two. " + tooLong)).isEqualTo("One. Two");
    assertThat(ComparisonTable.shortened("One. Two")).isEqualTo("One. Two");
    assertThat(ComparisonTable.shortened(tooLong)).hasSize(200).endsWith("x...");
  }

  /** Sends replies that no node requested. */
  private static void chat(Node node, List<String> args) {
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.of())));
    node.on(
        Body.Topology.class,
        request -> {
          node.send(request.src(), new Body.BroadcastOk());
          node.reply(request, new Body.TopologyOk());
        });
  }

  private static String why(Outcome outcome) {
    return ComparisonTable.why(row(outcome));
  }

  private static ComparisonTable.Row row(Outcome outcome) {
    RetransmissionCounter.Counts none = new RetransmissionCounter.Counts(0, true);
    return new ComparisonTable.Row("", "", outcome, none, false, "the cause");
  }

  private static String why(Schedule schedule, Supplier<NodeProgram> program) {
    return why(run(schedule, program));
  }

  private static Outcome run(Schedule schedule, Supplier<NodeProgram> program) {
    return Simulation.run(
        ScenarioBuilder.of(Challenge.C3B).nodes(2).seconds(3).schedule(schedule).build(), program);
  }

  private static Schedule schedule(ScheduledFault... faults) {
    return Schedule.of(
        List.of(
            ScheduledOperation.broadcast(0, "n1", 7), ScheduledOperation.read(2 * SECOND, "n0")),
        List.of(faults));
  }

  private static ScheduledFault cut(String from, String to) {
    return new ScheduledFault(
        0, SECOND, Fault.cut(FaultKind.PARTITION, from + " -> " + to, Set.of(new Link(from, to))));
  }
}
