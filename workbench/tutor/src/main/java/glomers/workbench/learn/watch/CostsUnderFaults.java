package glomers.workbench.learn.watch;

import glomers.common.node.NodeProgram;
import glomers.workbench.program.OurProgram;
import glomers.workbench.report.CostTable;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Puts a learner's program beside ours in a {@link CostTable}. Ours are measured only for the first
 * table. Not thread-safe.
 */
final class CostsUnderFaults {
  private final Challenge challenge;
  private final Scenario scenario;
  private final Optional<Solution> solution;
  private final Map<OurProgram, ProgramSweep> ours = new LinkedHashMap<>();

  CostsUnderFaults(Challenge challenge, Optional<Solution> solution) {
    this.challenge = challenge;
    this.solution = solution;
    scenario = ScenarioBuilder.of(challenge).build();
  }

  /** Returns the table for the runs that the last step made of the learner's program. */
  Costs.Table beside(ProgramSweep own) throws InterruptedException {
    for (OurProgram program : OurProgram.solving(challenge).variants()) {
      boolean isDue = !ours.containsKey(program) && !program.label().equals(own.name());
      Optional<Supplier<NodeProgram>> nodes =
          isDue ? Costs.nodes(program, solution) : Optional.empty();
      if (nodes.isPresent()) {
        ours.put(
            program, CostTable.measure(Costs.system(program), nodes.get(), scenario, () -> false));
      }
    }

    List<ProgramSweep> all = Stream.concat(Stream.of(own), ours.values().stream()).toList();
    CostTable table = CostTable.of(challenge.id(), scenario, all);
    List<String> notes = new ArrayList<>(table.notes());
    ours.keySet().forEach(it -> notes.add(it.label() + " (our solution): " + it.idea()));
    return new Costs.Table(table.title() + ":", table.rows(), notes);
  }
}
