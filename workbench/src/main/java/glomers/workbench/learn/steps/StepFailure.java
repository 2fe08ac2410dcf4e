package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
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
 * @param command the command that repeats it
 * @param page a page that shows the counterexample, if there is one
 * @param replayed the simulated run that a debugger can stop in, if there is one
 * @param trace what the program's code did in that run, if that is known
 */
public record StepFailure(
    FindingKind kind,
    FindingKind cause,
    String expected,
    String got,
    List<Line> lines,
    long seed,
    String command,
    Optional<Path> page,
    Optional<Scenario> replayed,
    Optional<Trace> trace) {
  private static final Set<FindingKind> LOSSES =
      Set.of(
          FindingKind.LOST,
          FindingKind.LOST_AFTER_READ,
          FindingKind.NOT_EVERYWHERE,
          FindingKind.FORGOTTEN_VALUE);

  public StepFailure {
    lines = List.copyOf(lines);
  }

  /** A failure of which nothing inside the program is known. */
  public StepFailure(
      FindingKind kind,
      FindingKind cause,
      String expected,
      String got,
      List<Line> lines,
      long seed,
      String command,
      Optional<Path> page) {
    this(
        kind, cause, expected, got, lines, seed, command, page, Optional.empty(), Optional.empty());
  }

  /** The same failure with its simulated run, and with what may keep that run from repeating. */
  StepFailure in(Scenario scenario, Optional<Trace> inside, Subject subject) {
    List<Line> all = new ArrayList<>(lines);
    subject.program().warnings().forEach(warning -> all.add(Line.of(warning)));
    return new StepFailure(
        kind, cause, expected, got, all, seed, command, page, Optional.of(scenario), inside);
  }

  /** The same failure, with what was unusual about the run in which it was found. */
  public StepFailure foundIn(String unusual) {
    List<Line> all = new ArrayList<>(lines);
    all.add(0, Line.of("It was found in a run with " + unusual + "."));
    return new StepFailure(kind, cause, expected, got, all, seed, command, page, replayed, trace);
  }

  boolean isLoss() {
    return LOSSES.contains(kind);
  }

  /** The decisive line, if one was found. */
  public Optional<Trace.Mark> mark() {
    return trace.flatMap(Trace::mark);
  }

  /** Its lines, each of them whole. */
  public List<String> counterexample() {
    return lines.stream().map(Line::whole).toList();
  }

  /** What was expected; for a program that is simulated, times are said to be virtual. */
  static String expected(FindingKind kind, Subject subject) {
    return subject.inProcess().isPresent()
        ? kind.due().replaceAll("within \\d+ s", "$0 of virtual time")
        : kind.due();
  }

  /** A failure on real threads or in the code, which no seed repeats and no page shows. */
  static StepFailure withoutSeed(
      FindingKind kind, String expected, String got, List<Line> lines, Subject subject) {
    return new StepFailure(
        kind, kind, expected, got, lines, 0, subject.climbCommand(), Optional.empty());
  }

  /** A failure that needs no page. */
  public static StepFailure withoutPage(
      Finding against, Subject subject, Outcome outcome, List<String> lines) {
    FindingKind kind = against.what();
    return withoutPage(
        kind,
        Got.cause(kind, outcome),
        Got.of(against, outcome, subject),
        subject,
        outcome.scenario(),
        lines);
  }

  /** A failure that needs no page, and whose kind explains it. */
  public static StepFailure withoutPage(
      FindingKind kind, String got, Subject subject, Scenario scenario, List<String> lines) {
    return withoutPage(kind, kind, got, subject, scenario, lines);
  }

  private static StepFailure withoutPage(
      FindingKind kind,
      FindingKind cause,
      String got,
      Subject subject,
      Scenario scenario,
      List<String> lines) {
    return new StepFailure(
        kind,
        cause,
        expected(kind, subject),
        got,
        Line.exact(lines),
        scenario.seed(),
        subject.command(scenario),
        Optional.empty());
  }
}
