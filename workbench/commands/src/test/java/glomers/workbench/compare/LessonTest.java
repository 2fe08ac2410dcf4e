package glomers.workbench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.workbench.compare.ComparisonTable.Row;
import glomers.workbench.journal.RetransmissionCounter.Counts;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.RelayNode;
import glomers.workbench.run.SampleProgram;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Topology;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The lesson of a comparison says only what its rows show. */
class LessonTest {
  private static final Supplier<NodeProgram> DEAF = SampleProgram.stateless((node, args) -> {});

  @Test
  void a_part_fails_as_intended_only_while_it_passes_what_it_is_written_for() {
    Row passed = row("3b", ScenarioBuilder.of(Challenge.C3B), RelayNode::new);
    Row broken = row("3b", ScenarioBuilder.of(Challenge.C3B), DEAF);
    Row later = row("3c", ScenarioBuilder.of(Challenge.C3C), DEAF);
    assertThat(reason(Challenge.C3B, passed, later))
        .startsWith("3b fails challenge 3c as intended: ");
    assertThat(reason(Challenge.C3B, broken, later)).startsWith("3b fails challenge 3b: ");
    assertThat(reason(Challenge.C3B, later, broken)).doesNotContain("as intended");
    assertThat(reason(Challenge.C3C, passed, later)).startsWith("3c fails challenge 3c: ");
  }

  @Test
  void a_failure_that_counts_is_explained_instead_of_an_earlier_one_that_does_not() {
    SystemUnderTest system = SystemUnderTest.executable("mine", Path.of("node"), List.of());
    ComparedProgram mine =
        new ComparedProgram(system, Optional.empty(), Optional.of(Challenge.C3B), List.of("3c"));
    List<Row> rows =
        List.of(
            row("3c", ScenarioBuilder.of(Challenge.C3C), DEAF),
            row("3d", ScenarioBuilder.of(Challenge.C3D), DEAF));

    assertThat(new Lesson(mine, rows).reasons(true))
        .singleElement()
        .asString()
        .startsWith("mine fails \"25 nodes, no faults\": ");
  }

  @Test
  void the_settings_decide_what_is_intended_and_not_their_name() {
    Row alone = row("3b", ScenarioBuilder.of(Challenge.C3B).nodes(1), DEAF);
    assertThat(line(Challenge.C3A, alone)).endsWith(" fails");
    Row crash = row("crash", ScenarioBuilder.of(Challenge.CRASH), DEAF);
    assertThat(line(Challenge.C3C, crash)).endsWith(" fails as intended");
  }

  @Test
  void a_run_without_a_verdict_does_not_pass() {
    ScenarioBuilder vacuous = ScenarioBuilder.of(Challenge.C3A).faults(FaultKind.LOSS);
    assertThat(line(Challenge.C3A, row("3a", vacuous, RelayNode::new))).endsWith(" undecided");
  }

  @Test
  void met_targets_are_not_called_a_passed_challenge() {
    Outcome outcome =
        Simulation.run(
            ScenarioBuilder.of(Challenge.C3D).topology(Topology.TREE4).seed(1).build(),
            RelayNode::new);
    Row met = new Row("3d", "ours", outcome, new Counts(0, true), false, "");
    Row passed = row("3b", ScenarioBuilder.of(Challenge.C3B), RelayNode::new);
    Row failed = row("3c", ScenarioBuilder.of(Challenge.C3C), DEAF);
    Row brief = row("3d", ScenarioBuilder.of(Challenge.C3D), RelayNode::new);
    assertThat(line(Challenge.C3B, brief)).endsWith(" valid, but its costs were not checked");
    assertThat(line(Challenge.C3B, met)).endsWith(" meets targets");
    assertThat(reason(Challenge.C3B, passed, met)).isEmpty();
    assertThat(reason(Challenge.C3B, passed, failed, met)).doesNotContain("3d");
  }

  @Test
  void the_heading_speaks_of_our_programs_only_if_all_are_ours() {
    SystemUnderTest system = SystemUnderTest.part("3b", Path.of("node"), List.of());
    Lesson ours =
        new Lesson(
            ComparedProgram.ours(system, OurProgram.solving(Challenge.C3B), Map.of()), List.of());
    Lesson own =
        new Lesson(
            new ComparedProgram(system, Optional.empty(), Optional.empty(), List.of()), List.of());
    assertThat(Lesson.text(List.of(ours), false)).startsWith("Each of our programs");
    assertThat(Lesson.text(List.of(own, ours), false)).startsWith("Results by program:");
  }

  @Test
  void a_finding_that_strict_would_fail_is_explained_once() {
    Supplier<NodeProgram> throwing =
        SampleProgram.stateless((node, args) -> {
          new RelayNode().start(node, args);
          node.runLater(Duration.ofSeconds(1), () -> Integer.parseInt("x"));
        });
    Row row = row("3a", ScenarioBuilder.of(Challenge.C3A), throwing);
    assertThat(reason(Challenge.C3A, row, row))
        .startsWith("3a would fail challenge 3a with --strict (exception): ")
        .contains("NumberFormatException")
        .hasLineCount(1);
  }

  private static String line(Challenge solves, Row row) {
    return lesson(solves, row).line(9, false);
  }

  private static String reason(Challenge solves, Row... rows) {
    return String.join("\n", lesson(solves, rows).reasons(true).toList());
  }

  private static Lesson lesson(Challenge solves, Row... rows) {
    return new Lesson(
        ComparedProgram.ours(
            SystemUnderTest.part(solves.id(), Path.of("node"), List.of()),
            OurProgram.solving(solves),
            Map.of()),
        List.of(rows));
  }

  private static Row row(String name, ScenarioBuilder scenario, Supplier<NodeProgram> program) {
    Counts none = new Counts(0, true);
    return new Row(
        name, "ours", Simulation.run(scenario.seconds(2).build(), program), none, false, "");
  }
}
