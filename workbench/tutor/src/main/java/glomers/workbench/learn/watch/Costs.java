package glomers.workbench.learn.watch;

import glomers.common.node.NodeProgram;
import glomers.workbench.finding.Finding;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.text.Columns;
import glomers.workbench.text.Line;
import glomers.workbench.text.Lines;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Compares a program's message count and latencies with those of the workbook's solution, in the
 * same fault-free simulation. Immutable.
 *
 * @param programs the costs of the learner's program, followed by those of the workbook's solution;
 *     empty if the learner's program could not be measured
 * @param problem why the learner's program could not be measured
 * @param showsMedian false if reads are so rare that most values arrive before the next read
 */
record Costs(List<Program> programs, Optional<String> problem, boolean showsMedian) {
  private static final int LATENCY_MILLIS = 100;

  private static final String SETTINGS =
      "Measured at %s ms latency with no faults (--seed 0). Delay is how long an acknowledged value stayed missing from reads."
          .formatted(LATENCY_MILLIS);

  private static final String NOT_KNOWN =
      "Costs can't be measured because the program fails when the latency is %s ms: "
          .formatted(LATENCY_MILLIS);

  Costs {
    programs = List.copyOf(programs);
  }

  /**
   * The costs of one program.
   *
   * @param medianMillis the median time for which an acknowledged value was missing from reads
   */
  record Program(String label, double messagesPerValue, long medianMillis, long maxMillis) {
    private List<String> row() {
      return List.of(
          label,
          String.format(Locale.ROOT, "%.1f", messagesPerValue),
          medianMillis + " ms",
          maxMillis + " ms");
    }

    private Map<String, Object> json() {
      Map<String, Object> json = new LinkedHashMap<>();
      json.put("messages-per-value", messagesPerValue);
      json.put("half-ms", medianMillis);
      json.put("all-ms", maxMillis);
      return json;
    }
  }

  /**
   * The costs, formatted for display.
   *
   * @param rows the header, followed by one row per program with its label in the first cell
   * @param notes the lines below the table
   */
  record Table(String settings, List<List<String>> rows, List<String> notes) {
    /** Returns the table as lines of text. */
    List<String> lines() {
      List<String> lines = new ArrayList<>(List.of(Lines.wrapped(settings)));
      Columns.ofFigures(rows).forEach(row -> lines.add("  " + row));
      notes.forEach(note -> lines.add(new Line("  ", note).wrapped()));
      return lines;
    }
  }

  /**
   * Measures the learner's program and the workbook's solution. Returns empty if the learner's
   * nodes run as processes, or if the challenge has only one node.
   *
   * @param solution the fallback source of the workbook's solution, used if this challenge's module
   *     (such as {@code part-3b}) is not available in this JVM
   * @param known a run of the learner's program, which is used if it has the same scenario
   */
  static Optional<Costs> of(
      Subject subject, Challenge challenge, Optional<Solution> solution, Optional<Outcome> known) {
    Scenario scenario =
        ScenarioBuilder.of(challenge).faults(List.of()).latency(LATENCY_MILLIS).build();
    if (subject.inProcess().isEmpty() || scenario.nodeCount() == 1) {
      return Optional.empty();
    }
    // The steps run with --strict, which changes only the verdict of a run that completes.
    Outcome outcome =
        known
            .filter(run -> run.lenient().scenario().equals(scenario))
            .orElseGet(
                () ->
                    Simulation.run(scenario, subject.inProcess().get(), subject.program().args()));
    Optional<String> problem = problem(outcome);
    if (problem.isPresent()) {
      return Optional.of(new Costs(List.of(), problem, false));
    }
    List<Program> programs = new ArrayList<>(List.of(program(subject.label(), outcome)));

    boolean hasTargets = challenge.targets().isPresent();
    OurProgram other = OurProgram.solving(challenge);
    String solutionLabel = subject.isExercise() || hasTargets ? other.name() : "ours";
    nodes(other, solution)
        .filter(any -> !solutionLabel.equals(subject.label()))
        .map(nodes -> program(solutionLabel, Simulation.run(scenario, nodes, other.args())))
        .ifPresent(programs::add);
    return Optional.of(new Costs(programs, Optional.empty(), hasTargets));
  }

  /** Finds our program on the class path, or else compiles {@code solution}. */
  static Optional<Supplier<NodeProgram>> nodes(OurProgram ours, Optional<Solution> solution) {
    return system(ours).inProcess().or(() -> solution.flatMap(Solution::program));
  }

  static SystemUnderTest system(OurProgram ours) {
    return SystemUnderTest.part(ours.baseName(), Path.of(ours.source()), ours.args())
        .withLabel(ours.label());
  }

  /** Returns why the run's costs can't be measured, or empty if they can. */
  private static Optional<String> problem(Outcome outcome) {
    return outcome.completed() && !outcome.workload().stableLatencies().isEmpty()
        ? Optional.empty()
        : Optional.of(outcome.reason().map(Finding::message).orElse("no value was stable"));
  }

  boolean isKnown() {
    return problem.isEmpty();
  }

  Table table() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("", "messages per value", "median delay", "longest delay"));
    programs.forEach(program -> rows.add(program.row()));
    rows.replaceAll(row -> showsMedian ? row : List.of(row.get(0), row.get(1), row.get(3)));
    return new Table(SETTINGS, rows, List.of());
  }

  /** Returns the table as lines of text, or an explanation if the costs are unknown. */
  List<String> lines() {
    return isKnown() ? table().lines() : List.of(Lines.wrapped(NOT_KNOWN + problem.get()));
  }

  /** Returns the costs of the learner's program for the JSON output. */
  Map<String, Object> json() {
    return programs.get(0).json();
  }

  private static Program program(String label, Outcome outcome) {
    Map<String, Long> latencies = outcome.workload().stableLatencies();
    return new Program(label, outcome.messagesPerValue(), latencies.get("0.5"), latencies.get("1"));
  }
}
