package glomers.workbench.learn;

import glomers.common.node.NodeProgram;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.cluster.process.ProcessCluster;
import glomers.workbench.diagnosis.DiagnosedCluster;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.journal.Journal;
import glomers.workbench.learn.steps.RealRun;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.learn.steps.ThreadFindings;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.NodeArchive;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Phase;
import glomers.workbench.run.Simulation;
import glomers.workbench.run.TestRun;
import glomers.workbench.run.Timeouts;
import glomers.workbench.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A program under test. Its nodes are either simulated in this JVM, or run as processes in real
 * time. Thread-safe.
 *
 * @param inProcess creates instances of the program; empty if the nodes are processes
 * @param threads finds concurrency bugs; present only if the program is simulated from Java source
 * @param logs the directory for the processes' logs; each run overwrites the previous run's logs
 * @param timeouts the timeouts that apply when the nodes are processes
 * @param climbFlags the command-line flags needed to run the steps on this program again
 */
public record ProgramSubject(
    SystemUnderTest program,
    Optional<Supplier<NodeProgram>> inProcess,
    Optional<ThreadFindings> threads,
    Path logs,
    Timeouts timeouts,
    List<String> climbFlags)
    implements Subject {
  /**
   * The length of a padded input line. It exceeds most buffers, but fits the 64 KiB limit of Go's
   * scanner. Two such lines don't fit in a pipe, so no program can get both in one read.
   */
  private static final int LONG_LINE_BYTES = 40_000;

  public ProgramSubject {
    climbFlags = List.copyOf(climbFlags);
  }

  public ProgramSubject(
      SystemUnderTest program, Path logs, Timeouts timeouts, List<String> climbFlags) {
    this(program, program.inProcess(), Optional.empty(), logs, timeouts, climbFlags);
  }

  @Override
  public String climbCommand() {
    return RepeatCommand.ofClimb(program, climbFlags);
  }

  @Override
  public EventLoop loop() {
    return inProcess.isPresent() ? EventLoop.virtual() : EventLoop.realTime();
  }

  @Override
  public Outcome run(Scenario scenario, Journal journal, EventLoop loop)
      throws InterruptedException {
    if (inProcess.isPresent()) {
      Outcome outcome =
          Simulation.run(
              scenario, inProcess.get(), program.args(), call -> {}, journal, NodeLog.NONE, loop);
      if (outcome.has(FindingKind.NOT_SIMULATED)) {
        throw new UndecidedException(outcome.abortedBy().orElseThrow().message());
      }
      return outcome;
    }
    return run(RealRun.of(scenario), journal, loop, logs);
  }

  @Override
  public Outcome run(RealRun run, Journal journal, EventLoop loop, Path logs)
      throws InterruptedException {
    Scenario scenario = run.scenario();
    NodeArchive.prepare(program, scenario.nodeCount());
    ProcessCluster cluster =
        new ProcessCluster(loop, NodeArchive.command(program), scenario.nodeIds(), logs);
    TestRun test =
        new TestRun(
            scenario, loop, new DiagnosedCluster(loop, cluster), timeouts, call -> {}, journal);
    if (!run.has(RealRun.Trait.SILENT)) {
      test.shortenRecovery();
    }
    if (run.has(RealRun.Trait.LONG_LINES)) {
      test.onPhase(phase -> cluster.lengthenInput(phase == Phase.RUNNING ? LONG_LINE_BYTES : 0));
    }
    test.endWhenFailed();
    Outcome outcome = test.run();
    cluster.tellStderr(journal);
    return outcome;
  }
}
