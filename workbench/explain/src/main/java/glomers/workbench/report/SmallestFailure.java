package glomers.workbench.report;

import glomers.workbench.finding.Finding;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.shrink.Budget;
import glomers.workbench.shrink.Failure;
import glomers.workbench.shrink.Shrinker;
import glomers.workbench.text.Line;
import glomers.workbench.trace.Trace;
import glomers.workbench.trace.Tracer;
import glomers.workbench.values.Recording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of shrinking a failure: the smallest run found that fails in the same way, with its
 * explanation.
 *
 * @param story a short account of the run's events and final state
 * @param findings the findings that make the run fail
 */
public record SmallestFailure(
    Recording run, List<Line> story, List<Finding> findings, Optional<Trace> trace) {
  /**
   * Shrinks a simulated failure, then describes and traces the smallest run. Handler timeouts are
   * not shrunk, because every attempt would have to wait for the stuck handler.
   *
   * @param messages the file to which the smallest run's messages are written
   * @return the shrunk failure; empty if there is no failure to shrink, or if a replay does not
   *     reproduce the failure
   */
  public static Optional<SmallestFailure> of(
      SystemUnderTest system,
      Outcome outcome,
      Budget budget,
      Shrinker.Progress progress,
      Path messages)
      throws IOException {
    if (!Failure.of(outcome).isFailure() || outcome.isHandlerTimeout()) {
      return Optional.empty();
    }
    Shrinker.Shrunk shrunk = Shrinker.shrink(outcome, budget, progress).orElse(null);
    if (shrunk == null) {
      return Optional.empty();
    }
    Recording run =
        Recording.of(messages, journal -> budget.runOutsideBudget(shrunk.scenario(), journal));
    run.findLateValues(system);
    List<Line> story = FailureNarrative.of(shrunk, run.explanations());
    Optional<Trace> trace = Tracer.of(system, run.outcome());
    trace.ifPresent(it -> run.reword(it::reword));
    List<Finding> findings =
        run.outcome().findings().stream()
            .filter(finding -> shrunk.failure().kinds().contains(finding.kind()))
            .toList();
    return Optional.of(new SmallestFailure(run, story, findings, trace));
  }

  /** Returns the account of the run's events, followed by its findings. */
  public List<Line> narrative() {
    return Stream.concat(story.stream(), Row.folded(findings).stream().map(Row::line)).toList();
  }

  public Scenario scenario() {
    return run.outcome().scenario();
  }
}
