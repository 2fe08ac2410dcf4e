package glomers.workbench.run;

import glomers.common.node.NodeProgram;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.values.Recording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** Simulations whose messages a test reads or explains. */
public final class Recordings {
  private Recordings() {}

  /** Simulates a program, and writes {@code messages.jsonl} in a directory. */
  public static Recording simulate(
      Scenario scenario, Supplier<NodeProgram> program, Path directory, String... args)
      throws IOException {
    return Recording.of(
        directory.resolve("messages.jsonl"),
        journal -> Simulation.run(scenario, program, List.of(args), _ -> {}, journal));
  }
}
