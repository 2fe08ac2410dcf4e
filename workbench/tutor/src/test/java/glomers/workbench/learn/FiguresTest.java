package glomers.workbench.learn;

import static glomers.workbench.learn.Climbs.failure;
import static glomers.workbench.learn.Climbs.text;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.gallery.MistakenNode;
import glomers.workbench.learn.steps.Figures;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Scenarios;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each try at 3d and 3e says what it cost. */
class FiguresTest {
  private static final String FIGURES =
      "\\d+\\.\\d messages per operation and a median stable latency of \\d+ ms \\(maximum \\d+"
          + " ms\\)";

  /** Each figure appears once: first the missed delays, then what met its target. */
  private static final String MISSED_DELAYS =
      "the median delay is \\d+ ms, but the target is under 400 ms; the longest delay is \\d+ ms,"
          + " but the target is under 600 ms\\nThe run had \\d+\\.\\d messages per operation\\.";

  private static final Ladder LADDER = Climbs.bare(Challenge.C3D, "targets-3d");

  @TempDir private Path directory;

  @Test
  void a_step_that_passes_shows_its_figures() {
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3D).nodes(3).timeLimit(Scenario.seconds(1)).build();
    Outcome run = Simulation.run(scenario, () -> new MistakenNode("none"), List.of());
    StepResult passed = new StepResult.Passed(List.of(), Optional.of(run));
    assertThat(text(new StepReport(LADDER.steps().getFirst(), passed, 0)).lines())
        .singleElement()
        .asString()
        .containsPattern(FIGURES);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_run_that_meets_the_targets_has_figures(boolean asProcess) throws Exception {
    StepReport report = climb("none", asProcess);
    assertThat(report.passed()).as(text(report)).isTrue();
    assertThat(text(report)).containsPattern(FIGURES);
  }

  @Test
  void the_targets_are_judged_with_two_seeds() throws Exception {
    Subject simulated = Subjects.mistaken("none");
    List<Scenario> asked = new ArrayList<>();
    Subjects.Runner small =
        (scenario, journal, loop) -> {
          asked.add(scenario);
          return simulated.run(
              ScenarioBuilder.of(Challenge.C3D).nodes(3).seconds(1).build(), journal, loop);
        };

    Climbs.last(LADDER, new Subjects.Fake(simulated.program(), small), directory);

    assertThat(asked)
        .filteredOn(it -> it.timeLimitNanos() == Scenario.seconds(20))
        .extracting(Scenario::seed)
        .containsExactly(0L, 1L);
  }

  @Test
  void a_challenge_without_targets_has_none() {
    assertThat(
            Figures.of(
                Simulation.run(Scenarios.peers(0), () -> new MistakenNode("none"), List.of())))
        .isEmpty();
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_failure_has_the_figures_that_met_their_targets_too(boolean asProcess) throws Exception {
    assertThat(failure(climb("waits a second before it sends", asProcess)).got().text())
        .matches(MISSED_DELAYS);
  }

  private StepReport climb(String mistake, boolean asProcess) throws Exception {
    Subject simulated = Subjects.mistaken(mistake);
    return asProcess
        ? Climbs.lastIfBusy(false, LADDER, Subjects.asProcess(simulated::run), directory)
        : Climbs.last(LADDER, simulated, directory);
  }
}
