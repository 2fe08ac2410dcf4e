package glomers.workbench.run;

import glomers.common.node.NodeProgram;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.cluster.NodeObserver;
import glomers.workbench.cluster.SimulatedCluster;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.history.Operation;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.loop.LargeRuns;
import glomers.workbench.scenario.Scenario;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs a scenario in virtual time, with simulated nodes. The same program, scenario and seed always
 * give the same outcome, on every machine. Thread-safe.
 *
 * <p>It takes the program's classes as they are. So if a program loops over {@code Set.of}, {@code
 * Map.of}, or a hash table of objects without {@code hashCode}, its outcome can change with each
 * JVM. {@code ProjectClimb} and the commands compile the program, and draw these orders from the
 * seed.
 */
public final class Simulation {
  private Simulation() {}

  /** Runs a program, and keeps nothing but the outcome. */
  public static Outcome run(Scenario scenario, Supplier<NodeProgram> program, String... args) {
    return run(scenario, program, List.of(args));
  }

  /** Runs a program, and keeps nothing but the outcome. */
  public static Outcome run(Scenario scenario, Supplier<NodeProgram> program, List<String> args) {
    return runInSweep(scenario, program, args, Journal.NONE);
  }

  /** Runs a program beside other seeds. Runs that need much memory take turns. */
  public static Outcome runInSweep(
      Scenario scenario, Supplier<NodeProgram> program, List<String> args, Journal journal) {
    EventLoop loop = EventLoop.virtual();
    loop.takeTurns();
    try {
      return run(scenario, program, args, operation -> {}, journal, NodeLog.NONE, loop);
    } finally {
      LargeRuns.leave(loop);
    }
  }

  /** Runs a program in a loop of its own. The nodes' logs are discarded. */
  public static Outcome run(
      Scenario scenario,
      Supplier<NodeProgram> program,
      List<String> args,
      Consumer<Operation> listener,
      Journal journal) {
    return run(scenario, program, args, listener, journal, NodeLog.NONE, EventLoop.virtual());
  }

  /**
   * Runs a program in a given loop, so that another thread can stop it.
   *
   * @param program creates the program of one node
   * @param args its arguments
   * @param listener receives each operation as it happens
   * @param journal receives each message when it is delivered or lost
   * @param log receives the nodes' log entries
   * @param loop a virtual loop that has not run yet
   */
  public static Outcome run(
      Scenario scenario,
      Supplier<NodeProgram> program,
      List<String> args,
      Consumer<Operation> listener,
      Journal journal,
      NodeLog log,
      EventLoop loop) {
    return run(scenario, program, args, listener, journal, log, NodeObserver.NONE, loop);
  }

  /** Runs a program in a given loop, and reports to an observer what its nodes do. */
  public static Outcome observe(
      Scenario scenario,
      Supplier<NodeProgram> program,
      List<String> args,
      Journal journal,
      NodeObserver observer,
      EventLoop loop) {
    return run(scenario, program, args, operation -> {}, journal, NodeLog.NONE, observer, loop);
  }

  private static Outcome run(
      Scenario scenario,
      Supplier<NodeProgram> program,
      List<String> args,
      Consumer<Operation> listener,
      Journal journal,
      NodeLog log,
      NodeObserver observer,
      EventLoop loop) {
    ProgramGuard guard = new ProgramGuard(scenario.seed());
    SimulatedCluster cluster =
        new SimulatedCluster(loop, program, args, scenario, log, observer, guard);
    TestRun test = new TestRun(scenario, loop, cluster, Timeouts.MAELSTROM, listener, journal);
    SeedOutOfMemoryError error = new SeedOutOfMemoryError(scenario.seed()); // while there is room
    try {
      Outcome outcome = guard.run(test::run, test::endEarly);
      loop.clear(); // the caller keeps the loop, and the program may have filled the heap
      return outcome;
    } catch (OutOfMemoryError e) {
      throw error;
    }
  }

  /**
   * Runs a program with more time before the last reads, in which clients stay silent. Until then,
   * the run is the same as an ordinary one. A run with too many events is not completed.
   */
  public static Outcome runWithOvertime(
      Scenario scenario,
      Supplier<NodeProgram> program,
      List<String> args,
      Journal journal,
      Overtime overtime) {
    EventLoop loop = EventLoop.virtual();
    ProgramGuard guard = new ProgramGuard(scenario.seed());
    SimulatedCluster cluster =
        new SimulatedCluster(loop, program, args, scenario, NodeLog.NONE, NodeObserver.NONE, guard);
    TestRun test = new TestRun(scenario, loop, cluster, Timeouts.MAELSTROM, call -> {}, journal);
    test.allowOvertime(overtime);
    return guard.run(test::run, test::endEarly);
  }
}
