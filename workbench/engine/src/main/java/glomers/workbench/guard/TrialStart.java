package glomers.workbench.guard;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.node.NodeRuntime;
import glomers.common.testing.FakeEnvironment;
import java.util.List;
import java.util.Optional;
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
    StartCall call = new StartCall(program, args);
    return guard.run(
        () ->
            guard
                .call(
                    () -> name,
                    () -> "starting",
                    () -> call.run(new NodeRuntime(new FakeEnvironment()).node()))
                .map(it -> new Problem(false, it.text()))
                .or(() -> call.thrown().map(thrown -> problem(name, thrown, args))),
        overrun -> Optional.of(new Problem(false, overrun.message())));
  }

  /** A program refuses arguments with exactly this class; parsing a number throws a subclass. */
  private static Problem problem(String name, RuntimeException thrown, List<String> args) {
    return !args.isEmpty() && thrown.getClass() == IllegalArgumentException.class
        ? new Problem(true, String.valueOf(thrown.getMessage()))
        : new Problem(false, name + " can't be started: " + ProgramFrames.describe(thrown));
  }

  /** Makes and starts a program, and keeps the exception that this throws. Not thread-safe. */
  public static final class StartCall {
    private final Supplier<NodeProgram> program;
    private final List<String> args;
    private Optional<RuntimeException> thrown = Optional.empty();

    public StartCall(Supplier<NodeProgram> program, List<String> args) {
      this.program = program;
      this.args = args;
    }

    public void run(Node node) {
      try {
        program.get().start(node, args);
      } catch (RuntimeException e) {
        thrown = Optional.of(e);
      }
    }

    public Optional<RuntimeException> thrown() {
      return thrown;
    }
  }
}
