package glomers.workbench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.compare.ComparisonTable.Row;
import glomers.workbench.console.Paint;
import glomers.workbench.journal.RetransmissionCounter.Counts;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.CostTable;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.RelayNode;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

/** The grid and the costs of a comparison over several challenges. */
class OverviewTest {
  private static final Paint PLAIN = new Paint(Ansi.OFF);

  private final List<Row> rows =
      Stream.of(Challenge.C3A, Challenge.C3B, Challenge.C3C, Challenge.C3D)
          .map(OverviewTest::row)
          .toList();

  @Test
  void both_axes_are_labelled_and_targets_appear_only_if_they_are_asked_for() {
    List<Lesson> lessons = List.of(lesson("mine", rows));
    assertThat(text(lessons))
        .containsPattern(
            "challenge 3a +challenge 3b +challenge 3c +25 nodes,\n  program .* no faults")
        .doesNotContain("3d", "targets");
    assertThat(new Overview(lessons, Optional.empty(), true).text(PLAIN))
        .contains("valid, targets ", "the targets of challenge 3d");
  }

  @Test
  void five_columns_leave_room_for_the_names() {
    List<Row> five = Stream.concat(rows.stream(), Stream.of(row(Challenge.CRASH))).toList();
    assertThat(text(List.of(lesson("my-batch-crash", five)))).contains("  my-batch-crash  valid");
  }

  @Test
  void a_long_name_gets_a_line_of_its_own() {
    String name = "long".repeat(15);

    assertThat(text(List.of(lesson(name, rows))).lines())
        .contains("  " + name)
        .allMatch(line -> line.length() <= 80);
  }

  @Test
  void a_stopped_comparison_shows_the_runs_that_ended() {
    List<Row> first = rows.subList(0, 2);

    assertThat(text(List.of(lesson("a", first), lesson("b", rows.subList(0, 1)))))
        .containsPattern("b +valid +-\n");
    assertThat(text(List.of(lesson("a", List.of())))).isEmpty();
  }

  @Test
  void colours_do_not_move_the_columns() {
    Overview overview = new Overview(List.of(lesson("mine", rows)), Optional.empty(), false);
    String coloured = overview.text(new Paint(Ansi.ON));

    assertThat(coloured).contains("[32mvalid");
    assertThat(coloured.replaceAll("\\e\\[\\d+m", "")).isEqualTo(overview.text(PLAIN));
  }

  private static String text(List<Lesson> lessons) {
    CostTable costs = new CostTable("Costs", lessons.stream().map(it -> it.runsIn("3b")).toList());
    return new Overview(lessons, Optional.of(costs), false).text(PLAIN);
  }

  private static Lesson lesson(String name, List<Row> rows) {
    SystemUnderTest system = SystemUnderTest.executable(name, Path.of("node"), List.of());
    return new Lesson(
        new ComparedProgram(system, Optional.empty(), Optional.empty(), List.of()), rows);
  }

  private static Row row(Challenge challenge) {
    Outcome outcome =
        Simulation.run(ScenarioBuilder.of(challenge).rate(5).seconds(2).build(), RelayNode::new);
    return new Row(challenge.id(), "mine", outcome, new Counts(0, true), false, "");
  }
}
