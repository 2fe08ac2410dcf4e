package glomers.workbench.concurrent;

import glomers.common.node.Environment;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import glomers.workbench.finding.Located;
import glomers.workbench.guard.ProgramHooks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * One of the threads that the library has in a process: the main thread, a thread for messages, or
 * the thread for timers. While its task waits, later events queue up behind that task. Confined to
 * the simulation's threads.
 */
final class OwnThread {
  /** A task that takes this long is described, because it may explain a late reply. */
  private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(1);

  final SimulatedThread simulated;
  final Deque<Runnable> backlog = new ArrayDeque<>();
  private final NodeThreads node;
  private Runnable task; // null while the thread is idle
  private Object cause;
  private long began;

  OwnThread(NodeThreads node, String name) {
    this.node = node;
    simulated = new ProgramThread(this::work, name).simulated;
    simulated.own = this;
    simulated.face.setDaemon(!name.equals(NodeThreads.START));
    simulated.thread.start();
  }

  boolean isBusy() {
    return task != null;
  }

  /** Whether the task completes an RPC, with a reply or a timeout. */
  boolean completesRpc() {
    return cause instanceof Environment.Timeout
        || (cause instanceof Message message && message.inReplyTo().isPresent());
  }

  /** Gives the idle thread its next task. */
  void begin(Object cause, Runnable code) {
    this.cause = cause;
    task = code;
    restartClock();
    LockSupport.unpark(simulated.thread);
  }

  void restartClock() {
    began = node.host.nanoTime();
  }

  private void work() {
    while (true) {
      if (task != null) {
        try {
          task.run();
        } catch (RuntimeException | Error e) {
          node.fail(e);
        }
        task = null;
      }
      Thread.interrupted(); // like an executor, which hides a task's interrupt from the next task
      LockSupport.park(this);
    }
  }

  /** Says where the task waits, and for what; empty unless it has taken long. */
  Optional<Located> longWait() {
    if (task == null || node.host.nanoTime() - began < LONG_NANOS) {
      return Optional.empty();
    }
    String holdsUp =
        switch (cause) {
          case Message message when !completesRpc() ->
              "The handler of " + MessageCodec.typeOf(message.body()) + " holds up other messages";
          case Message _ -> "A callback holds up other messages";
          case Runnable _ -> "A timer task or a callback holds up all timers and timeouts";
          default -> "The method start holds up all messages";
        };
    Located advice =
        node.monitors
            .holderFor(simulated)
            .filter(_ -> simulated.activity().equals(Activity.LOCK))
            .map(OwnThread::describeHolder)
            .orElse(Located.of(ProgramHooks.START_A_THREAD));
    return Optional.of(Located.of(holdsUp + " while it ", simulated.describe(), ". ", advice));
  }

  private static Located describeHolder(SimulatedThread holder) {
    return holder.line().isEmpty()
        ? Located.of("The code that took the lock has finished without releasing it")
        : Located.of("The thread that holds the lock ", holder.describe());
  }
}
