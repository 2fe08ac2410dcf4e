package glomers.workbench.learn.watch;

import glomers.common.node.NodeProgram;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.CostTable;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.SeedRange;
import glomers.workbench.text.Columns;
import glomers.workbench.text.Line;
import glomers.workbench.text.Lines;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Puts a learner's program beside ours in a {@link CostTable}. Not thread-safe. */
final class Costs {
  private static final int LATENCY_MILLIS = 100;

  private final Challenge challenge;
  private final Optional<Solution> solution;
  private final Scenario withoutFaults;
  private final Map<OurProgram, ProgramSweep> ours = new LinkedHashMap<>(); // measured only once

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
   * @param solution the source of our solution, used if this challenge's module (such as {@code
   *     part-3b}) is not available in this JVM
   */
  Costs(Challenge challenge, Optional<Solution> solution) {
    this.challenge = challenge;
    this.solution = solution;
    withoutFaults = ScenarioBuilder.of(challenge).faults(List.of()).latency(LATENCY_MILLIS).build();
  }

  /**
   * Runs the learner's program once, with latency and without faults. Returns empty if its nodes
   * run as processes, or if the challenge has only one node.
   *
   * @param known a run of that program, which is used if it has the same scenario
   */
  Optional<Outcome> runOnce(Subject subject, Optional<Outcome> known) {
    // The steps run with --strict, which changes only the verdict of a run that completes.
    return known
        .map(Outcome::lenient)
        .filter(run -> run.scenario().equals(withoutFaults))
        .or(() ->
            subject
                .inProcess()
                .filter(any -> withoutFaults.nodeCount() > 1)
                .map(nodes -> Simulation.run(withoutFaults, nodes, subject.program().args())));
  }

  /** Returns the table for a {@linkplain #runOnce single run} of the learner's program. */
  Table ofOneRun(Subject subject, Outcome run) {
    List<ProgramSweep> all = new ArrayList<>();
    all.add(CostTable.measured(subject.program().withLabel(subject.label()), run));
    OurProgram program = OurProgram.solving(challenge);
    nodes(program, subject.label())
        .map(nodes -> Simulation.run(withoutFaults, nodes, program.args()))
        .ifPresent(outcome -> ours.put(program, CostTable.measured(system(program), outcome)));
    all.addAll(ours.values());
    return table(CostTable.ofOneSeed(challenge.id(), withoutFaults, all));
  }

  /**
   * Returns the table for the runs with faults that the last step made. Ours get the same seeds.
   */
  Table ofSeeds(ProgramSweep own) throws InterruptedException {
    Scenario scenario = ScenarioBuilder.of(challenge).build();
    SeedRange seeds = SeedRange.count(Math.max(1, own.runs().size()));
    ours.values().removeIf(earlier -> earlier.runs().size() != seeds.size());
    for (OurProgram program : OurProgram.solving(challenge).variants()) {
      Optional<Supplier<NodeProgram>> nodes = nodes(program, own.name());
      if (nodes.isPresent()) {
        ours.put(
            program, CostTable.measure(system(program), nodes.get(), scenario, seeds, () -> false));
      }
    }
    List<ProgramSweep> all = Stream.concat(Stream.of(own), ours.values().stream()).toList();
    return table(CostTable.of(challenge.id(), scenario, seeds, all));
  }

  /** Returns the figures of a single run for JSON; empty if it has none. */
  static Optional<Map<String, Object>> json(Outcome run) {
    Map<String, Long> latencies = run.workload().stableLatencies();
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("messages-per-value", run.messagesPerValue());
    json.put("half-ms", latencies.get("0.5"));
    json.put("all-ms", latencies.get("1"));
    return Optional.of(json).filter(any -> run.completed() && !latencies.isEmpty());
  }

  private Table table(CostTable table) {
    List<String> notes = new ArrayList<>(table.notes());
    ours.keySet().forEach(it -> notes.add(it.label() + " (our solution): " + it.idea()));
    return new Table(table.title() + ":", table.rows(), notes);
  }

  /** Finds one of our programs, unless it was measured before, or is the one under test. */
  private Optional<Supplier<NodeProgram>> nodes(OurProgram program, String tested) {
    return ours.containsKey(program) || program.label().equals(tested)
        ? Optional.empty()
        : system(program).inProcess().or(() -> solution.flatMap(Solution::program));
  }

  private static SystemUnderTest system(OurProgram program) {
    return SystemUnderTest.part(program.baseName(), Path.of(program.source()), program.args())
        .withLabel(program.label());
  }
}
