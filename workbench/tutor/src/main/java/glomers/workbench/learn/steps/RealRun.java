package glomers.workbench.learn.steps;

import static java.util.stream.Collectors.toSet;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.journal.Journal;
import glomers.workbench.journal.Tee;
import glomers.workbench.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The specification of a real-time run, which tests a program whose nodes are processes. Immutable.
 *
 * @param until a request type, such as {@code read}. The run ends at the first request of this
 *     type; if empty, the run is not cut short
 * @param unusual the description of the edge case that the run tests, if any
 */
public record RealRun(
    Scenario scenario, Optional<String> until, Set<Trait> traits, Optional<String> unusual) {

  /** An option that changes how a run is performed or observed. */
  public enum Trait {
    /** Detects values that are sent back to the node that they came from. */
    FINDS_ECHOES,
    /** Detects values that nodes never stop sending. */
    FINDS_ENDLESS_VALUES,
    /** Detects a value that nodes resend for ever after a fault. Nothing else fails the run. */
    FINDS_ENDLESS_RETRIES,
    /** Starts only after other CPU-intensive runs have ended, to avoid competing with them. */
    ALONE,
    /**
     * Clients are silent for the full ten seconds before the final reads, as in Maelstrom, even if
     * all values have already been delivered.
     */
    SILENT,
    /** Requests are padded so that their lines are too long for a single read of STDIN. */
    LONG_LINES
  }

  public RealRun {
    traits = Set.copyOf(traits);
  }

  /** Returns an ordinary run of the whole scenario, with no traits. */
  public static RealRun of(Scenario scenario) {
    return new RealRun(scenario, Optional.empty(), Set.of(), Optional.empty());
  }

  static RealRun of(EdgeCase edge) {
    return new RealRun(
        edge.scenario(), Optional.empty(), Set.of(), Optional.of(edge.description()));
  }

  /** Returns a short run that ends at the first request of the given type. */
  static RealRun until(String type, Scenario scenario) {
    return new RealRun(scenario, Optional.of(type), Set.of(), Optional.empty());
  }

  RealRun with(Trait trait) {
    return new RealRun(
        scenario,
        until,
        Stream.concat(traits.stream(), Stream.of(trait)).collect(toSet()),
        unusual);
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /** Creates a detector of wasteful messages. Without a {@code FINDS_} trait, it does nothing. */
  HabitCheck.Detector detector() {
    if (has(Trait.FINDS_ECHOES)) {
      return new EchoDetector(Scenarios.ECHO_VALUES);
    }
    if (has(Trait.FINDS_ENDLESS_RETRIES)) {
      return new EndlessRetries(scenario);
    }
    return has(Trait.FINDS_ENDLESS_VALUES) ? new EndlessValues(scenario.nodeIds()) : entry -> {};
  }

  /**
   * Runs the program to completion, and reports each message to {@code observer}.
   *
   * @param directory an empty directory for the run's messages and logs
   */
  public Completed start(Subject subject, Path directory, Journal observer)
      throws IOException, InterruptedException {
    CounterexampleFiles files = new CounterexampleFiles(directory);
    long startNanos = System.nanoTime();
    HabitCheck.Detector habits = detector();
    CounterexampleFiles.Ran ran = files.run(subject, this, Tee.of(habits, observer));
    ran.recording().amend(habits::addTo);
    return new Completed(this, ran, habits.finding(), directory, System.nanoTime() - startNanos);
  }

  /**
   * The result of a completed run.
   *
   * @param directory the directory that contains the run's messages and logs
   */
  public record Completed(
      RealRun run,
      CounterexampleFiles.Ran ran,
      Optional<Finding> habit,
      Path directory,
      long nanos) {

    /** Returns the finding that fails the step, or empty if the run passes. */
    public Optional<Finding> failure(StepJudge judge) {
      return run.has(Trait.FINDS_ENDLESS_RETRIES)
          ? EndlessRetries.in(ran.outcome(), FindingKind.NOT_QUIET)
          : judge.against(ran.outcome());
    }

    /** Returns the findings that are shown only as advice, such as wasteful messaging patterns. */
    public List<Finding> remarks(StepJudge judge) {
      return Stream.concat(judge.remarks(ran.outcome()).stream(), habit.stream()).toList();
    }

    /** Whether the run failed in a way that could be due to the delays measured during it. */
    public boolean isInDoubt(StepJudge judge) {
      return failure(judge).filter(ran.outcome()::isInDoubt).isPresent();
    }
  }
}
