package glomers.workbench.cluster;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.protocol.Message;
import glomers.workbench.concurrent.DirectClasses;
import glomers.workbench.concurrent.NodeThreads;
import glomers.workbench.concurrent.ThreadUse;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.guard.ProgramFrames;
import glomers.workbench.guard.ProgramGuard;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Starts a program on trial, outside of a test, to find out whether it starts at all. */
public final class TrialStart {

  private TrialStart() {}

  /**
   * Why a program does not start.
   *
   * @param isOfArguments whether it refuses its arguments
   * @param text the problem, as a clause
   */
  public record Problem(boolean isOfArguments, String text) {}

  /**
   * Makes and starts a program.
   *
   * @param name what the problem calls the program
   * @return the problem, if it does not start
   */
  public static Optional<Problem> of(
      String name, Supplier<NodeProgram> program, List<String> args) {
    ProgramGuard guard = new ProgramGuard();
    StartCall call = new StartCall(program, args, guard);
    SmallCluster cluster = new SmallCluster(program, args, 1, 0, guard, new Nowhere());
    return guard.run(
        () ->
            guard
                .call(() -> name, () -> "starting", () -> cluster.startWith(call))
                .filter(it -> !it.is(FindingKind.NOT_SIMULATED))
                .map(it -> new Problem(false, it.message()))
                .or(() -> call.thrown().map(thrown -> problem(name, thrown, args))),
        overrun -> Optional.of(new Problem(false, overrun.message())));
  }

  /** The surroundings of a node that only starts. */
  private static final class Nowhere implements SmallCluster.Surroundings {
    @Override
    public OptionalLong latency(Message message) {
      return OptionalLong.empty();
    }

    @Override
    public void reply(Message message) {}

    @Override
    public void run(SmallCluster.NodeTask task) {}
  }

  /** A program refuses arguments with exactly this class; parsing a number throws a subclass. */
  private static Problem problem(String name, RuntimeException thrown, List<String> args) {
    return !args.isEmpty() && thrown.getClass() == IllegalArgumentException.class
        ? new Problem(true, String.valueOf(thrown.getMessage()))
        : new Problem(false, name + " can't be started: " + ProgramFrames.describe(thrown));
  }

  /** Makes and starts a program, and keeps the exception that this throws. Not thread-safe. */
  static final class StartCall {
    private final Supplier<NodeProgram> program;
    private final List<String> args;
    private final ProgramGuard guard;
    private Optional<RuntimeException> thrown = Optional.empty();

    StartCall(Supplier<NodeProgram> program, List<String> args, ProgramGuard guard) {
      this.guard = guard;
      this.program = program;
      this.args = args;
    }

    void run(Node node, NodeThreads threads) {
      threads.run(NodeThreads.START, () -> start(node));
    }

    private void start(Node node) {
      try {
        NodeProgram made = program.get();
        if (!(program instanceof ThreadUse.Declared)) {
          DirectClasses.refusal(made)
              .ifPresent(why -> {
                throw guard.refuse(why);
              });
        }
        made.start(node, args);
      } catch (RuntimeException e) {
        thrown = Optional.of(e);
      }
    }

    Optional<RuntimeException> thrown() {
      return thrown;
    }
  }
}
