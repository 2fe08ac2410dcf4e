package glomers.workbench.compare;

import glomers.common.node.NodeProgram;
import glomers.workbench.compare.ComparisonRuns.Entry;
import glomers.workbench.console.Output;
import glomers.workbench.console.Programs;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.report.RunFigures;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.SeedResult;
import glomers.workbench.run.Simulation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Simulates the seeds of {@code glomers compare --seeds}. Every program runs before the next seed,
 * so the seeds are the same even if the comparison stops early. Single-use.
 */
final class Sweeps {
  final Map<ComparedProgram, ProgramSweep> byProgram = new LinkedHashMap<>();
  private final Map<ComparedProgram, Supplier<NodeProgram>> nodes = new LinkedHashMap<>();
  private final Output output;

  record Measured(ComparedProgram program, SeedResult result, RunFigures figures) {}

  Sweeps(Lineup lineup, Output output) {
    this.output = output;
    for (ComparedProgram program : lineup.all()) {
      nodes.put(program, Programs.inProcess(program.system()));
      byProgram.put(program, new ProgramSweep(program.system().label()));
    }
  }

  /** Runs the entries of one seed. Thread-safe. */
  List<Measured> simulate(List<Entry> entries) {
    return entries.stream().map(this::measure).toList();
  }

  private Measured measure(Entry entry) {
    ByteCounter bytes = new ByteCounter();
    Outcome outcome =
        Simulation.runInSweep(
            entry.scenario(), nodes.get(entry.program()), entry.system().args(), bytes);
    return new Measured(
        entry.program(),
        SeedResult.of(outcome, entry.command()),
        RunFigures.of(outcome, (double) bytes.total()));
  }

  /** Adds the runs of the next seed, and prints their JSON lines if the user wants them. */
  List<SeedResult> collect(List<Measured> runs) {
    for (Measured run : runs) {
      ProgramSweep sweep = byProgram.get(run.program);
      sweep.add(run.result, run.figures);
      if (output.json()) {
        System.out.println(sweep.json(run.result, run.figures));
      }
    }
    return runs.stream().map(Measured::result).toList();
  }
}
