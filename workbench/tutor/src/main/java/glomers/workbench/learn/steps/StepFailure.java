package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.report.Row;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.text.Line;
import glomers.workbench.trace.Trace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How a program fails at a step. Immutable.
 *
 * @param cause the kind of mistake that probably explains it: an exception, if there was one
 * @param expected what was expected
 * @param got what happened instead
 * @param lines the smallest failing run that was found, in a few lines
 * @param seed the seed of the run that failed
 * @param command the command that repeats it; empty if none is known
 * @param page a page that shows the counterexample, if there is one
 * @param simulated its run, if the program was simulated
 */
public record StepFailure(
    FindingKind kind,
    FindingKind cause,
    Context context,
    String expected,
    Got got,
    List<Line> lines,
    long seed,
    String command,
    Optional<Path> page,
    Optional<Simulated> simulated) {
  private static final Set<FindingKind> LOSSES =
      Set.of(
          FindingKind.LOST,
          FindingKind.LOST_AFTER_READ,
          FindingKind.NOT_EVERYWHERE,
          FindingKind.FORGOTTEN_VALUE);

  /** The kinds that the checks for races and interleavings report. */
  private static final Set<FindingKind> OF_THREADS =
      Set.of(
          FindingKind.DATA_RACE,
          FindingKind.RACE,
          FindingKind.UNLOCKED,
          FindingKind.ACKNOWLEDGED_EARLY,
          FindingKind.ADDED_BY_TWO_HANDLERS);

  /** The kinds whose expectation ends with a time limit. */
  private static final Set<FindingKind> TIMED =
      Set.of(
          FindingKind.NO_INIT_OK,
          FindingKind.NO_TOPOLOGY_OK,
          FindingKind.NO_ANSWER,
          FindingKind.LATE_ANSWER);

  public StepFailure {
    lines = List.copyOf(lines);
  }

  /**
   * What a failure's run shows about whether skipping a step would help.
   *
   * @param followsCopy whether a message or a value that arrived twice may have caused the failure
   * @param haltsAfterCopy whether a node died or stopped answering after such a message or value
   * @param hadSlowLinks whether the run broadcast values over slower links than any challenge has
   * @param abortedRun whether the finding aborted the run
   * @param needsOneClient whether it is a race that a single client can cause, with a timer or a
   *     peer
   */
  public record Context(
      boolean followsCopy,
      boolean haltsAfterCopy,
      boolean hadSlowLinks,
      boolean abortedRun,
      boolean needsOneClient) {
    public static final Context NONE = new Context(false, false, false, false, false);

    static Context of(FindingKind kind, Outcome run) {
      return new Context(
          Repeats.mayExplain(kind, run),
          Repeats.precedeHalt(kind, run),
          Scenarios.hasSlowLinks(run.scenario()) && run.workload().attempts() > 0,
          run.abortedBy().filter(finding -> finding.is(kind)).isPresent(),
          false);
    }
  }

  /**
   * The simulated run of a failure.
   *
   * @param findings those besides the one that fails the step
   * @param warnings what may keep the run from repeating
   */
  public record Simulated(
      Scenario scenario, Optional<Trace> trace, List<Finding> findings, List<String> warnings) {}

  /** A failure in a run, of which nothing inside the program is known. */
  StepFailure(
      FindingKind kind,
      Outcome run,
      String expected,
      Got got,
      List<Line> lines,
      long seed,
      String command,
      Optional<Path> page) {
    this(
        kind,
        Got.cause(kind, run),
        Context.of(kind, run),
        expected,
        got,
        lines,
        seed,
        command,
        page,
        Optional.empty());
  }

  /** The same failure with its simulated run. */
  StepFailure in(Scenario scenario, Optional<Trace> inside, List<Finding> others, Subject subject) {
    Simulated run = new Simulated(scenario, inside, others, subject.program().warnings());
    return new StepFailure(
        kind, cause, context, expected, got, lines, seed, command, page, Optional.of(run));
  }

  /**
   * The same failure, given that its run's missing values are only late. That becomes the cause of
   * a loss, unless the loss has a cause with hints of its own, such as an exception.
   */
  StepFailure withLateValues() {
    if (!isLoss() || !cause.hints().isEmpty()) {
      return this;
    }
    Got late = got.append("\nEvery value would reach every node if the test ran longer.");
    FindingKind why = FindingKind.LATE_VALUE;
    return new StepFailure(
        kind, why, context, expected, late, lines, seed, command, page, simulated);
  }

  /** The same failure, with what was unusual about the run in which it was found. */
  public StepFailure foundIn(String unusual) {
    List<Line> all = new ArrayList<>(lines);
    all.add(0, Line.of("This failure was found in a run with " + unusual + "."));
    return new StepFailure(
        kind, cause, context, expected, got, all, seed, command, page, simulated);
  }

  /** The simulated run that a debugger can stop in, if there is one. */
  public Optional<Scenario> replayed() {
    return simulated.map(Simulated::scenario);
  }

  /** What the program's code did in that run, if that is known. */
  public Optional<Trace> trace() {
    return simulated.flatMap(Simulated::trace);
  }

  public List<Finding> findings() {
    return simulated.map(Simulated::findings).orElse(List.of());
  }

  boolean isAboutThreads() {
    return OF_THREADS.contains(kind);
  }

  boolean lacksLock() {
    return Set.of(FindingKind.RACE, FindingKind.DATA_RACE, FindingKind.UNLOCKED).contains(kind);
  }

  /** The same failure, as a race that a single client can cause. */
  StepFailure ofOneClient() {
    Context one = new Context(false, false, false, false, true);
    return new StepFailure(kind, cause, one, expected, got, lines, seed, command, page, simulated);
  }

  boolean isLoss() {
    return LOSSES.contains(kind);
  }

  /** The decisive line, if one was found. */
  public Optional<Trace.Mark> mark() {
    return trace().flatMap(Trace::mark);
  }

  /** Its lines, all of its findings and the warnings, each of them whole. */
  public List<String> counterexample() {
    return with(findings().stream().map(Row::of).toList()).stream().map(Line::whole).toList();
  }

  /** What the terminal shows of them. The lines already show what each node lacks at the end. */
  public List<Line> told() {
    return with(
        Row.folded(findings().stream().filter(it -> !it.is(FindingKind.NOT_EVERYWHERE)).toList()));
  }

  private List<Line> with(List<Row> findings) {
    List<Line> all = new ArrayList<>(lines);
    findings.forEach(row -> all.add(row.line()));
    simulated.ifPresent(run -> run.warnings.forEach(warning -> all.add(Line.of(warning))));
    return all;
  }

  /** What was expected; for a program that is simulated, times are said to be virtual. */
  static String expected(FindingKind kind, Subject subject) {
    boolean isVirtual = subject.inProcess().isPresent() && TIMED.contains(kind);
    return kind.due() + (isVirtual ? " of virtual time" : "");
  }

  /** A failure on real threads or in the code, which no seed repeats and no page shows. */
  static StepFailure withoutSeed(
      FindingKind kind, String expected, Got got, List<Line> lines, String command) {
    return new StepFailure(
        kind,
        kind,
        Context.NONE,
        expected,
        got,
        lines,
        0,
        command,
        Optional.empty(),
        Optional.empty());
  }

  /** A failure that needs no page. */
  public static StepFailure withoutPage(
      Finding against, Subject subject, Outcome outcome, List<String> lines) {
    return new StepFailure(
        against.what(),
        outcome,
        expected(against.what(), subject),
        Got.of(against, outcome, subject),
        Line.exact(lines),
        outcome.scenario().seed(),
        subject.command(outcome.scenario()),
        Optional.empty());
  }

  /** A failure in an unknown one of a step's runs. Its command is empty. */
  public static StepFailure withoutRun(FindingKind kind, String got) {
    return withoutSeed(kind, kind.due(), new Got(got), List.of(), "");
  }
}
