package glomers.workbench.cli;

import glomers.workbench.console.Programs;
import java.io.OutputStream;
import java.nio.file.Path;

/**
 * A training run for the JVM's class-data archive. It runs {@code test} and {@code learn} once to
 * load their classes and those of the JDK's compiler. The launcher archives these classes so that
 * later commands start faster.
 */
final class Rehearsal {
  private Rehearsal() {}

  /**
   * Runs {@code test} and {@code learn} on part 3c, and discards what they print.
   *
   * @param args a single argument, the working directory for both commands
   */
  public static void main(String[] args) throws Exception {
    String program = Programs.HOME.resolve("part-3c").toAbsolutePath().toString();
    run(args[0], "test", "--time-limit", "0.3", "--rate", "100", "--program", program);
    run(args[0], "learn", "--once", program);
  }

  private static void run(String directory, String... command) throws Exception {
    OutputStream nowhere = OutputStream.nullOutputStream();
    Glomers.run(Path.of(directory), nowhere, nowhere, command);
  }
}
