package glomers.workbench.learn;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static glomers.workbench.learn.Climbs.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import glomers.workbench.faulty.FaultyNode;
import glomers.workbench.gallery.BatchingNode;
import glomers.workbench.gallery.Catalogue;
import glomers.workbench.gallery.Catalogue.Row;
import glomers.workbench.gallery.CrashingNode;
import glomers.workbench.gallery.CursorNode;
import glomers.workbench.gallery.EdgeNode;
import glomers.workbench.gallery.Gallery;
import glomers.workbench.gallery.GossipingNode;
import glomers.workbench.learn.steps.Check;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.lines.LineProcess;
import glomers.workbench.lines.Overlapping;
import glomers.workbench.run.Timeouts;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each mistake in the catalogue stops the ladder at its step, with words that name it. */
@Tag("golden")
class MistakesTest {
  private static final long PATIENCE = Scenario.seconds(120);

  /** How often a crashing process climbs if a busy machine leaves its step undecided. */
  private static final int MAX_CLIMBS = 3;

  /**
   * The families that don't climb, or that need the command line or the processors to themselves.
   */
  private static final List<Catalogue> TESTED_ELSEWHERE =
      List.of(Catalogue.GALLERY_RUNS, Catalogue.DOCS, Catalogue.WRONG, Catalogue.SPINNING_PY);

  @TempDir private Path directory;

  static Stream<Row> quickRows() {
    return Catalogue.BATCHING.rows().filter(row -> !row.isCorrect());
  }

  private static Stream<Row> processRows() {
    return Stream.concat(Catalogue.MISTAKEN_PY.rows(), Catalogue.CRASHING_PY.rows());
  }

  static Stream<Row> slowRows() {
    List<Row> others = Stream.concat(quickRows(), processRows()).toList();
    return Catalogue.all()
        .filter(row -> !others.contains(row) && !TESTED_ELSEWHERE.contains(row.family()))
        .filter(row -> row.family() != Catalogue.FAULTY || !row.step().isEmpty());
  }

  @ParameterizedTest
  @MethodSource("quickRows")
  void a_program_stops_at_its_step(Row row) throws Exception {
    assertClimb(row, directory);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("slowRows")
  void a_program_with_a_longer_climb_stops_at_its_step(Row row) throws Exception {
    assertClimb(row, directory);
  }

  @Tag("slow")
  @TestFactory
  List<DynamicTest> a_process_stops_at_its_step() {
    // A crashed node must restart in time, so it must not compete with the first family's starts.
    return Stream.of(Catalogue.MISTAKEN_PY, Catalogue.CRASHING_PY)
        .map(family ->
            Overlapping.tests(
                family.rows().toList(),
                row -> assertClimb(row, Files.createTempDirectory(directory, "climb"))))
        .flatMap(List::stream)
        .toList();
  }

  @Test
  void each_step_stops_at_least_two_mistakes() {
    assertThat(Ladder.all())
        .allSatisfy(step ->
            assertThat(Catalogue.all())
                .filteredOn(row -> !row.isCorrect() && row.step().equals(step.id()))
                .hasSizeGreaterThan(1));
  }

  static void assertClimb(Row row, Path directory) throws Exception {
    StepReport last = climb(row, directory);
    String text = text(last).replace(directory.resolve("target") + "/", "") + "\n";
    assertThat(last.step().id()).as(text).isEqualTo(row.step());
    if (row.isCorrect()) {
      assertThat(last.passed()).as(text).isTrue();
    } else if (row.words().isEmpty()) {
      assertGolden(row.mistake(), text);
    } else {
      Climbs.failure(last);
      assertThat(text).contains(row.words());
    }
  }

  private static StepReport climb(Row row, Path directory) throws Exception {
    Ladder ladder = ladder(row);
    Subject subject = subject(row, directory);
    return switch (row.family()) {
      case FAULTY -> Climbs.lastIfBusy(false, ladder, subject, directory);
      case MISTAKEN_PY, SPINNING_PY -> climbPatiently(row, ladder, subject, directory);
      case CRASHING_PY -> climbUntilDecided(ladder, subject, directory);
      default -> Climbs.last(ladder, subject, directory);
    };
  }

  /** Runs the steps before the row's own with timeouts that even a busy machine meets. */
  private static StepReport climbPatiently(Row row, Ladder ladder, Subject subject, Path directory)
      throws Exception {
    List<Step> earlier = ladder.steps().subList(0, ladder.steps().size() - 1);
    if (!earlier.isEmpty()) {
      Timeouts patient = new Timeouts(PATIENCE, PATIENCE, Timeouts.MAELSTROM.recoveryNanos());
      Subject unhurried = Subjects.python("mistaken.py", row.mistake(), patient, directory);
      StepReport last =
          Climbs.lastIfBusy(false, new Ladder(ladder.challenge(), earlier), unhurried, directory);
      if (last.stops()) {
        return last;
      }
    }
    return Climbs.lastIfBusy(false, Climbs.only(ladder, row.step()), subject, directory);
  }

  /**
   * A crash's schedule leaves a node two seconds to restart, which no timeout can stretch. So this
   * relies on {@code learn} to notice a delay that may explain a failure.
   */
  private static StepReport climbUntilDecided(Ladder ladder, Subject subject, Path directory)
      throws Exception {
    for (int climbs = 0; climbs < MAX_CLIMBS; climbs++) {
      StepReport last = Climbs.last(ladder, subject, directory);
      if (!(last.result() instanceof StepResult.Undecided)) {
        return last;
      }
    }
    return abort("the machine is too busy to restart a node in time");
  }

  /** A node gets all the time it needs to start, unless its mistake is never to answer init. */
  private static Timeouts timeouts(Row row) {
    return row.step().equals("init") ? Timeouts.MAELSTROM : LineProcess.PATIENT;
  }

  private static Subject subject(Row row, Path logs) {
    String mistake = row.mistake();
    return switch (row.family()) {
      case GALLERY, GALLERY_RUNS -> Subjects.simulated("mine", Gallery.named(mistake));
      case MISTAKEN -> Subjects.mistaken(mistake);
      case CRASHING -> Subjects.simulated("crashing", () -> new CrashingNode(mistake));
      case BATCHING -> Subjects.simulated("batching", () -> new BatchingNode(mistake));
      case GOSSIPING -> Subjects.simulated("mine", () -> new GossipingNode(mistake));
      case CURSOR -> Subjects.simulated("mine", () -> new CursorNode(mistake));
      case EDGE -> Subjects.simulated("mine", () -> new EdgeNode(mistake));
      case FAULTY -> Subjects.lines(() -> new FaultyNode(mistake));
      case MISTAKEN_PY, SPINNING_PY -> Subjects.python("mistaken.py", mistake, timeouts(row), logs);
      case CRASHING_PY -> Subjects.python("crashing.py", mistake, LineProcess.PATIENT, logs);
      case DOCS, WRONG -> throw new IllegalArgumentException(row + " is a project");
    };
  }

  /** Returns the steps from a row's first step to the step that must fail. */
  private static Ladder ladder(Row row) {
    Challenge own = Climbs.step(new Ladder(Challenge.NONE, Ladder.all()), row.step()).challenge();
    Challenge goal = own.compareTo(Challenge.C3C) > 0 ? own : Challenge.C3C;
    List<Step> steps =
        switch (row.family()) {
          case EDGE -> List.of(onlyEdges(Climbs.step(Ladder.to(goal), row.step())));
          case CRASHING_PY -> Ladder.ofProcesses(goal).steps();
          case MISTAKEN_PY, SPINNING_PY ->
              Ladder.ofProcesses(goal).steps().stream()
                  .filter(step -> !step.id().matches("concurrent|challenge-.*"))
                  .toList();
          // No goal's ladder has the targets of both 3d and 3e.
          default -> goal.targets().isPresent() ? Ladder.all() : Ladder.to(goal).steps();
        };
    List<String> ids = steps.stream().map(Step::id).toList();
    int first = ids.indexOf(row.from().isEmpty() ? row.step() : row.from());
    return new Ladder(goal, steps.subList(first, ids.indexOf(row.step()) + 1));
  }

  private static Step onlyEdges(Step step) {
    List<Check> edges =
        ((Check.All) step.check())
            .checks().stream()
                .filter(check -> check.getClass().getName().contains("EdgeCase"))
                .toList();
    return step.with(new Check.All(edges));
  }
}
