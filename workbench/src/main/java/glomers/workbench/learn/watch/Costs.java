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
 * What a program costs beside the workbook's own, in the same simulated test without faults.
 * Immutable.
 *
 * @param programs this one, and then the workbook's; none if this one has none to compare
 * @param problem why it has none
 */
record Costs(List<Program> programs, Optional<String> problem) {
  private static final int LATENCY_MILLIS = 100;

  private static final String SETTINGS =
      "Costs without faults, when each message takes %d ms (--seed 0). A value's delay is how long reads lacked it after its acknowledgement:"
          .formatted(LATENCY_MILLIS);

  private static final String NOT_KNOWN =
      "What it costs is not known, because it fails with %d ms for each message: "
          .formatted(LATENCY_MILLIS);

  private static final List<String> HEAD =
      List.of("", "messages a value", "median delay", "longest delay");

  Costs {
    programs = List.copyOf(programs);
  }

  /**
   * The costs of one program.
   *
   * @param halfMillis how long it took until half of the values were everywhere
   */
  record Program(String whose, double messagesPerValue, long halfMillis, long allMillis) {
    private List<String> row() {
      return List.of(
          whose,
          String.format(Locale.ROOT, "%.1f", messagesPerValue),
          halfMillis + " ms",
          allMillis + " ms");
    }

    private Map<String, Object> json() {
      Map<String, Object> json = new LinkedHashMap<>();
      json.put("messages-per-value", messagesPerValue);
      json.put("half-ms", halfMillis);
      json.put("all-ms", allMillis);
      return json;
    }
  }

  /**
   * A table for people.
   *
   * @param rows its head, and a row for each program, which begins with whose it is
   */
  record Table(String settings, List<List<String>> rows) {}

  /**
   * Runs the programs; empty if this one is not simulated, or has no peers to talk to.
   *
   * @param solution the workbook's program, if it is no part
   */
  static Optional<Costs> of(Subject subject, Challenge challenge, Optional<Solution> solution) {
    Scenario scenario =
        ScenarioBuilder.of(challenge).faults(List.of()).latency(LATENCY_MILLIS).build();
    if (subject.inProcess().isEmpty() || scenario.nodeCount() == 1) {
      return Optional.empty();
    }
    List<String> own = subject.program().args();
    Outcome outcome = Simulation.run(scenario, subject.inProcess().get(), own);
    Optional<String> problem = problem(outcome);
    if (problem.isPresent()) {
      return Optional.of(new Costs(List.of(), problem));
    }
    Optional<OurProgram> exercise =
        OurProgram.named(subject.program().name())
            .filter(it -> it.isExercise() && subject.program().isPart());
    String whose = exercise.map(OurProgram::name).orElse("yours");
    List<Program> programs = new ArrayList<>(List.of(program(whose, outcome)));
    Challenge part = challenge.solved();
    List<OurProgram> variants = OurProgram.solving(part).variants();
    List<String> args =
        challenge.targets().isPresent() ? variants.get(variants.size() - 1).args() : List.of();
    Optional<Supplier<NodeProgram>> ours =
        SystemUnderTest.part(part.id(), Path.of(part.id()), args)
            .inProcess()
            .or(() -> solution.flatMap(Solution::program));
    String other = exercise.isPresent() ? part.id() : "ours";
    ours.map(program -> program(other, Simulation.run(scenario, program, args)))
        .ifPresent(programs::add);
    return Optional.of(new Costs(programs, Optional.empty()));
  }

  /** Messages without end can stop a run, and a run may leave no value in every read. */
  private static Optional<String> problem(Outcome outcome) {
    return outcome.completed() && !outcome.workload().stableLatencies().isEmpty()
        ? Optional.empty()
        : Optional.of(outcome.reason().map(Finding::message).orElse("no value was stable"));
  }

  boolean isKnown() {
    return problem.isEmpty();
  }

  Table table() {
    List<List<String>> rows = new ArrayList<>(List.of(HEAD));
    programs.forEach(program -> rows.add(program.row()));
    return new Table(SETTINGS, rows);
  }

  /** The table as lines of text. */
  List<String> lines() {
    if (problem.isPresent()) {
      return List.of(Lines.wrapped(NOT_KNOWN + problem.get()));
    }
    List<String> lines = new ArrayList<>(List.of(Lines.wrapped(SETTINGS)));
    Columns.ofFigures(table().rows()).forEach(row -> lines.add("  " + row));
    return lines;
  }

  /** The costs of this program, for programs. */
  Map<String, Object> json() {
    return programs.get(0).json();
  }

  private static Program program(String whose, Outcome outcome) {
    Map<String, Long> latencies = outcome.workload().stableLatencies();
    return new Program(whose, outcome.messagesPerValue(), latencies.get("0.5"), latencies.get("1"));
  }
}
