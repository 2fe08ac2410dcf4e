package glomers.workbench.cluster;

import glomers.common.node.LogEntry;
import glomers.common.node.NodeProgram;
import glomers.common.node.NodeRuntime;
import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import glomers.common.protocol.RecordMapper;
import glomers.common.protocol.Unbound;
import glomers.common.testing.FakeEnvironment;
import glomers.common.testing.TestNode;
import glomers.workbench.concurrent.NodeThreads;
import glomers.workbench.concurrent.ThreadObserver;
import glomers.workbench.concurrent.ThreadUse;
import glomers.workbench.finding.Finding;
import glomers.workbench.guard.CarrierLocal;
import glomers.workbench.guard.GuardedNode;
import glomers.workbench.guard.ProgramFrames;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.scenario.RandomStreams;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Runs the program of a {@link TestNode} on simulated threads. Each of the test's calls returns
 * once all of these threads wait or have ended. Not thread-safe.
 */
public final class SimulatedTestNode implements NodeThreads.Host, GuardedNode {
  private final FakeEnvironment environment = new FakeEnvironment();
  private final ProgramGuard guard = new ProgramGuard();
  private final Executor variables = CarrierLocal.separate();
  private final NodeRuntime runtime = new NodeRuntime(this);
  private final NodeThreads threads;
  private final ClassLoader ofTest;
  private final String id;
  private Optional<Finding> problem = Optional.empty();

  private SimulatedTestNode(ThreadUse use, ClassLoader ofTest, String id) {
    this.ofTest = ofTest;
    this.id = id;
    threads =
        new NodeThreads(
            use, this, guard, new ThreadObserver() {}, RandomStreams.stream(0, "threads of " + id));
  }

  /**
   * Starts a rewritten program, and sends it {@code init}.
   *
   * @param ofTest has the program's classes as the test knows them
   */
  public static TestNode start(
      Supplier<NodeProgram> program,
      ClassLoader ofTest,
      String id,
      List<String> ids,
      List<String> args) {
    SimulatedTestNode node = new SimulatedTestNode(ThreadUse.of(program), ofTest, id);
    node.run(NodeThreads.START, "starting", () -> program.get().start(node.runtime.node(), args));
    return TestNode.of(node.environment, node.runtime.node(), node::receive, id, ids);
  }

  private void receive(Message message) {
    String type = MessageCodec.typeOf(message.body());
    run(message, "handling " + type, () -> runtime.receive(message));
  }

  /** Runs an event, and fails the test if the node can't continue. */
  private void run(Object cause, String words, Runnable code) {
    Runnable call =
        () ->
            guard
                .call(this, () -> words, () -> threads.run(cause, code))
                .ifPresent(found -> {
                  problem = Optional.of(found);
                  threads.stop();
                });
    if (problem.isEmpty()) {
      problem =
          guard.run(
              () -> {
                variables.execute(() -> guard.lend(() -> threads.whenFree(cause, call)));
                return problem;
              },
              Optional::of);
    }
    if (problem.isPresent()) {
      throw new AssertionError(problem.get().message());
    }
  }

  /** The test can compare a program's own record only with one of its own class loader. */
  @Override
  public void send(Message message) {
    Body body = message.body();
    if (MessageCodec.unbound(body) instanceof Unbound written && !written.equals(body)) {
      try {
        Class<?> type = Class.forName(body.getClass().getName(), false, ofTest);
        body = RecordMapper.read(written, type.asSubclass(Body.class));
      } catch (ClassNotFoundException e) {
        throw new IllegalStateException("the test's classes are older than the source", e);
      }
    }
    environment.send(message.withBody(body));
  }

  @Override
  public Timer runLater(Duration delay, Runnable task) {
    // The task may have to wait for its thread, and can still be cancelled meanwhile.
    boolean[] isCancelled = {false};
    Runnable unlessCancelled =
        () -> {
          if (!isCancelled[0]) {
            task.run();
          }
        };
    Timer timer = environment.runLater(delay, () -> run(task, "running a task", unlessCancelled));
    return () -> {
      isCancelled[0] = true;
      timer.cancel();
    };
  }

  @Override
  public long nanoTime() {
    return environment.nanoTime();
  }

  @Override
  public RandomGenerator random() {
    return environment.random();
  }

  @Override
  public void log(String text) {
    environment.log(text);
  }

  @Override
  public void debug(LogEntry entry) {
    environment.debug(entry);
  }

  @Override
  public void printed(String line, boolean toStdout) {
    log(line);
  }

  @Override
  public void died(Throwable thrown, boolean isTask) {
    String what = isTask ? "a periodic task" : "a thread";
    log("an exception ended " + what + ": " + ProgramFrames.describe(thrown).text());
  }

  @Override
  public String handlerOf(String sender) {
    return "handler of " + sender;
  }

  @Override
  public String id() {
    return id;
  }
}
