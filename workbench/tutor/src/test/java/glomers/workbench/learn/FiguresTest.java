package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.journal.Journal;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Figures;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Scenarios;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Help.Ansi;

/** Each try at 3d and 3e says what it cost. */
class FiguresTest {
  private static final String FIGURES =
      "\\d+\\.\\d messages per operation and a median stable latency of \\d+ ms \\(maximum \\d+"
          + " ms\\)";

  /** Each figure appears once: first the missed delays, then what met its target. */
  private static final String MISSED_DELAYS =
      "the median delay is \\d+ ms, but the target is under 400 ms; the longest delay is \\d+ ms,"
          + " but the target is under 600 ms\\nThe run had \\d+\\.\\d messages per operation\\.";

  private static final Step TARGETS =
      Ladder.all().stream()
          .filter(step -> step.id().equals("targets-3d"))
          .findFirst()
          .orElseThrow();

  private static final Ladder LADDER = new Ladder(Challenge.C3D, List.of(TARGETS));

  @TempDir private Path directory;

  @Test
  void a_step_that_passes_shows_its_figures() {
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3D).nodes(3).timeLimit(Scenario.seconds(1)).build();
    Outcome run = Simulation.run(scenario, () -> new MistakenNode("none"), List.of());
    StepResult passed = new StepResult.Passed(List.of(), Optional.of(run));
    assertThat(new LadderText(LADDER, Ansi.OFF).explanation(new StepReport(TARGETS, passed, 0)))
        .singleElement()
        .asString()
        .containsPattern(FIGURES);
  }

  @Test
  @Tag("slow")
  void a_simulation_that_meets_the_targets_has_figures() throws Exception {
    Subject subject = Subjects.simulated("mine", () -> new MistakenNode("none"));
    assertPassesWithFigures(
        new Climb(LADDER, new CounterexampleFiles(directory))
            .run(subject, Climb.Listener.NONE)
            .get(0));
  }

  @Test
  @Tag("slow")
  void a_run_for_processes_that_meets_the_targets_has_figures() throws Exception {
    Subject subject = new AsProcess("none");
    try (SideBySide runs =
        new SideBySide(
            LADDER,
            subject,
            directory.resolve("runs"),
            Optional.empty(),
            () -> false,
            StartGate.forThisMachine())) {
      assertPassesWithFigures(runs.report(TARGETS, new CounterexampleFiles(directory)));
    }
  }

  private static void assertPassesWithFigures(StepReport report) {
    String text = String.join("\n", new LadderText(LADDER, Ansi.OFF).explanation(report));
    assertThat(report.passed()).as(text).isTrue();
    assertThat(text).containsPattern(FIGURES);
  }

  @Test
  void a_challenge_without_targets_has_none() {
    assertThat(
            Figures.of(
                Simulation.run(Scenarios.peers(0), () -> new MistakenNode("none"), List.of())))
        .isEmpty();
  }

  @Test
  @Tag("slow")
  void a_failure_has_the_figures_that_met_their_targets_too() throws Exception {
    StepReport last =
        new Climb(LADDER, new CounterexampleFiles(directory))
            .run(
                Subjects.simulated(
                    "mine", () -> new MistakenNode("waits a second before it sends")),
                Climb.Listener.NONE)
            .get(0);
    assertThat(((StepResult.Failed) last.result()).failure().got().text()).matches(MISSED_DELAYS);
  }

  @Test
  @Tag("slow")
  void a_run_for_processes_that_fails_has_figures() throws Exception {
    Subject subject = new AsProcess("waits a second before it sends");
    try (SideBySide runs =
        new SideBySide(
            LADDER,
            subject,
            directory.resolve("runs"),
            Optional.empty(),
            () -> false,
            StartGate.forThisMachine())) {
      StepReport report = runs.report(TARGETS, new CounterexampleFiles(directory));
      assertThat(((StepResult.Failed) report.result()).failure().got().text())
          .matches(MISSED_DELAYS);
    }
  }

  /** A simulated program in the place of an executable. */
  private record AsProcess(String mistake) implements Subject {
    @Override
    public SystemUnderTest program() {
      return SystemUnderTest.executable("node", Path.of("node"), List.of());
    }

    @Override
    public EventLoop loop() {
      return EventLoop.virtual();
    }

    @Override
    public Outcome run(Scenario scenario, Journal journal, EventLoop loop) {
      return Simulation.run(
          scenario, () -> new MistakenNode(mistake), List.of(), operation -> {}, journal);
    }
  }
}
