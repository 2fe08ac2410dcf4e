package glomers.workbench.learn.steps;

import static glomers.workbench.finding.Phrases.count;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.learn.steps.CounterexampleFiles.Ran;
import glomers.workbench.learn.steps.RealRun.Trait;
import glomers.workbench.page.Opening;
import glomers.workbench.report.FailureNarrative;
import glomers.workbench.report.ScenarioText;
import glomers.workbench.report.SmallestFailure;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.shrink.Budget;
import glomers.workbench.shrink.Shrinker;
import glomers.workbench.text.Line;
import glomers.workbench.trace.Trace;
import glomers.workbench.trace.Tracer;
import glomers.workbench.values.Explanation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Turns a failed run into a {@link StepFailure}: shrinks or explains the run, and writes the
 * counterexample's files.
 *
 * @param counts whether a smaller run that fails in the same way may stand for the failure
 */
public record Counterexamples(
    Subject subject, CounterexampleFiles files, Predicate<Outcome> counts) {

  private static final String LONG_LINES =
      "this test pads input lines with spaces to a length of 40,000 bytes. One read of STDIN may"
          + " return only part of a line, so keep reading until a newline arrives";

  private static final String SILENCE =
      "as in Maelstrom, clients send no requests for ten seconds before the final reads";

  public Counterexamples(Subject subject, CounterexampleFiles files) {
    this(subject, files, any -> true);
  }

  /** Describes a failed simulation, after shrinking it and writing its files where possible. */
  StepFailure ofSimulation(Outcome outcome, Finding failure, StepJudge judge)
      throws IOException, InterruptedException {
    if (outcome.isHandlerTimeout()) { // The program hangs, so shrinking would take too long.
      return StepFailure.withoutPage(
              failure, subject, outcome, List.of(settings(outcome.scenario())))
          .in(outcome.scenario(), Optional.empty(), List.of(), subject);
    }
    Optional<SmallestFailure> shrunk = shrink(outcome, failure);
    Example example =
        shrunk.isPresent() ? smallest(shrunk.get(), failure, judge) : whole(outcome, failure);
    example.trace.ifPresent(trace -> example.ran.recording().reword(trace::reword));
    Finding found = judge.against(example.ran.outcome()).orElse(failure);
    // Scripts read the kind, so it must not depend on the order of the smallest case's final reads.
    boolean readsDiffer =
        found.is(FindingKind.NOT_EVERYWHERE) || failure.is(FindingKind.NOT_EVERYWHERE);
    return describe(
        example, found, (readsDiffer ? failure : found).what(), outcome.scenario().seed());
  }

  /**
   * The simulated run that shows a failure.
   *
   * @param findings the findings to list below {@code lines}
   * @param figures the run's costs, to follow the failure's text; may be empty
   */
  private record Example(
      Scenario scenario,
      Ran ran,
      List<Line> lines,
      Optional<Trace> trace,
      List<Finding> findings,
      String figures) {}

  /** Shrinks a failure, unless it is a missed target. Targets apply only to the full run. */
  private Optional<SmallestFailure> shrink(Outcome outcome, Finding failure)
      throws IOException, InterruptedException {
    Budget.Runner runner =
        (scenario, journal, loop) -> {
          Outcome run = subject.run(scenario, journal, loop);
          return counts.test(run) ? run : run.asStopped("it does not count");
        };
    return failure.is(FindingKind.TARGETS_MISSED)
        ? Optional.empty()
        : SmallestFailure.of(
            subject.program(),
            outcome,
            Budget.afterSave(runner),
            Shrinker.Progress.NONE,
            files.messages());
  }

  private Example smallest(SmallestFailure shrunk, Finding failure, StepJudge judge)
      throws IOException, InterruptedException {
    Scenario scenario = shrunk.scenario();
    if (isConversation(scenario)) {
      Ran ran = files.run(subject, scenario);
      List<String> lines = ran.transcript().apply(judge.against(ran.outcome()).orElse(failure));
      return new Example(scenario, ran, Line.exact(lines), shrunk.trace(), List.of(), "");
    }
    Ran ran = new Ran(shrunk.run(), any -> List.of());
    return new Example(scenario, ran, shrunk.story(), shrunk.trace(), shrunk.findings(), "");
  }

  /** Repeats a run that was not shrunk. A run that misses targets is too long to trace. */
  private Example whole(Outcome outcome, Finding failure) throws IOException, InterruptedException {
    Scenario scenario = outcome.scenario();
    Ran ran = files.run(subject, scenario);
    ran.recording().findLateValues(subject.program());
    List<Line> lines = new ArrayList<>();
    if (isConversation(scenario)) {
      lines.addAll(Line.exact(ran.transcript().apply(failure)));
    } else {
      lines.add(Line.of(settings(scenario)));
      lines.addAll(explain(ran, failure));
    }
    Optional<Trace> trace =
        failure.is(FindingKind.TARGETS_MISSED)
            ? Optional.empty()
            : Tracer.of(subject.program(), ran.outcome());
    return new Example(scenario, ran, lines, trace, List.of(), figures(failure, outcome));
  }

  /** Whether a single node gets scripted requests, so that its messages tell the whole story. */
  private static boolean isConversation(Scenario scenario) {
    return scenario.nodeCount() == 1 && scenario.schedule().operations().isPresent();
  }

  /** Writes an example's scenario and page, and describes its failure. */
  private StepFailure describe(Example example, Finding found, FindingKind kind, long seed)
      throws IOException {
    Outcome run = example.ran.outcome();
    String command = subject.command(files.write(example.scenario));
    String expected = StepFailure.expected(found.what(), subject);
    Got got = Got.of(found, run, subject).append(example.figures);
    Optional<Path> page =
        page(example.ran, example.trace, command, Opening.ofStep(expected, got.text(), found));
    List<Finding> others = example.findings.stream().filter(it -> !it.equals(found)).toList();
    StepFailure described =
        new StepFailure(kind, run, expected, got, example.lines, seed, command, page)
            .in(example.scenario, example.trace, others, subject);
    return example.ran.recording().isOnlyLate() ? described.withLateValues() : described;
  }

  /**
   * Describes a simulation with {@link EndlessRetries}. It is not shrunk, because the verdict needs
   * both the quiet time and the fault. Only the steps judge it, so no other command repeats it.
   */
  StepFailure ofRetries(Outcome outcome, Finding failure) throws IOException, InterruptedException {
    Ran ran = files.run(subject, outcome.scenario());
    ran.recording().amend(_ -> outcome);
    Optional<Trace> trace = Tracer.of(subject.program(), outcome);
    files.write(outcome.scenario());
    return ofRun(ran, failure, subject.climbCommand(), FailureNarrative.ofWritten(outcome), trace)
        .in(outcome.scenario(), trace, List.of(), subject);
  }

  /** Describes a failed run whose nodes were processes. Such a run is not shrunk. */
  public StepFailure ofProcesses(RealRun.Completed completed, Finding failure) throws IOException {
    Ran ran = files.adopt(completed.ran(), completed.directory());
    RealRun run = completed.run();
    if (run.until().isPresent()) {
      return StepFailure.withoutPage(
          failure, subject, ran.outcome(), ran.transcript().apply(failure));
    }
    String command =
        // The "test" command can't pad lines or judge those retries, so suggest rerunning the
        // steps.
        run.has(Trait.LONG_LINES) || run.has(Trait.FINDS_ENDLESS_RETRIES)
            ? subject.climbCommand()
            : subject.command(files.write(run.scenario()));
    List<String> notes =
        run.has(Trait.SILENT)
            ? List.of(SILENCE)
            : run.has(Trait.LONG_LINES) ? List.of(LONG_LINES) : List.of();
    List<Line> lines =
        run.has(Trait.FINDS_ENDLESS_RETRIES)
            ? FailureNarrative.ofWritten(ran.outcome())
            : story(ran, failure, notes);
    return ofRun(ran, failure, command, lines, Optional.empty());
  }

  /** Returns the settings of a run of processes, and what shows its failure. */
  private static List<Line> story(Ran ran, Finding failure, List<String> notes) throws IOException {
    Outcome outcome = ran.outcome();
    List<Line> lines = new ArrayList<>();
    lines.add(Line.of(settings(outcome.scenario())));
    notes.forEach(note -> lines.add(Line.of(note)));
    // A storm names the real sender, but the excerpt shows the src that the node wrote.
    outcome.findings().stream()
        .filter(it -> failure.is(FindingKind.MESSAGE_STORM) && it.is(FindingKind.SENDS_AS_ANOTHER))
        .limit(1)
        .forEach(it -> lines.add(Line.of(it.message())));
    List<Line> why = failure.is(FindingKind.DATA_RACE) ? List.of() : explain(ran, failure);
    lines.addAll(why);
    if (why.isEmpty() && !failure.is(FindingKind.DATA_RACE)) {
      lines.addAll(Line.exact(ran.transcript().apply(failure)));
    }
    return lines;
  }

  /**
   * Describes a failed run without shrinking it, and writes its page.
   *
   * @param command the command that repeats the run
   */
  private StepFailure ofRun(
      Ran ran, Finding failure, String command, List<Line> lines, Optional<Trace> trace)
      throws IOException {
    Outcome outcome = ran.outcome();
    String expected = StepFailure.expected(failure.what(), subject);
    Got got = Got.of(failure, outcome, subject).append(figures(failure, outcome));
    return new StepFailure(
        failure.what(),
        outcome,
        expected,
        got,
        lines,
        outcome.scenario().seed(),
        command,
        page(ran, trace, command, Opening.ofStep(expected, got.text(), failure)));
  }

  /**
   * Explains the first values that a run lost, or its slowest value if it missed a target for
   * delays.
   */
  private static List<Line> explain(Ran ran, Finding failure) throws IOException {
    List<Explanation> all = ran.recording().explanations();
    if (all.isEmpty()
        || all.get(0).isLost()
        || !failure.is(FindingKind.TARGETS_MISSED)
        || !Figures.missesDelay(ran.outcome())) {
      return FailureNarrative.whyLost(all);
    }
    List<Line> lines = new ArrayList<>();
    lines.add(Line.of("Value " + all.get(0).value() + " had the longest delay:"));
    all.get(0).story().forEach(sentence -> lines.add(new Line("  ", sentence)));
    return lines;
  }

  /** Describes the run's message cost and latencies; empty if the challenge has no targets. */
  private static String figures(Finding failure, Outcome outcome) {
    return failure.is(FindingKind.TARGETS_MISSED)
        ? Figures.besidesMisses(outcome)
        : Figures.of(outcome).map("\nThe run had %s."::formatted).orElse("");
  }

  private Optional<Path> page(Ran ran, Optional<Trace> trace, String command, Opening opening)
      throws IOException {
    String title = subject.program().name() + ": " + settings(ran.outcome().scenario());
    return Optional.of(files.write(ran, trace, title, command, opening));
  }

  /** Describes a scenario's settings, avoiding terms that the learner does not know yet. */
  private static String settings(Scenario scenario) {
    return scenario
        .schedule()
        .operations()
        .map(requests ->
            "%s, %s from clients, %s%s"
                .formatted(
                    count(scenario.nodeCount(), "node"),
                    count(requests.size(), "request"),
                    count(scenario.schedule().scheduledFaults().size(), "fault"),
                    ScenarioText.latencyAndTopology(scenario)))
        .orElseGet(() -> ScenarioText.runSettings(scenario));
  }
}
