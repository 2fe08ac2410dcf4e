package glomers.workbench.run;

import glomers.common.node.NodeProgram;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.SeedRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Simulates a program with many seeds. */
public final class Seeds {
  private Seeds() {}

  /**
   * Runs a scenario with each seed from 0 to {@code count - 1}, on all processors. If code of the
   * program does not end, that run is the last.
   *
   * @return the results, in the order of the seeds; each has its seed and the command that repeats
   *     it
   */
  public static List<SeedResult> run(
      Scenario scenario, long count, Supplier<NodeProgram> program, String... args) {
    String name = program.get().name();
    List<SeedResult> results = new ArrayList<>();
    try {
      Sweep.runWhile(
          SeedRange.count(count),
          number -> {
            Scenario seeded = scenario.withSeed(number);
            Outcome outcome = Simulation.run(seeded, program, List.of(args));
            List<String> words = new ArrayList<>(List.of("simulate", name));
            words.addAll(RepeatCommand.flags(seeded));
            return SeedResult.of(outcome, RepeatCommand.of(words, List.of(args)));
          },
          result -> results.add(result) && !result.isHandlerTimeout());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted after " + results.size() + " runs", e);
    }
    return results;
  }
}
