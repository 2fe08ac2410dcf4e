package glomers.workbench.cluster.process;

import glomers.workbench.loop.EventLoop;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A node whose process can be killed and started again. That takes too long for the event loop, so
 * other threads do it, one step after another. Confined to the event-loop thread.
 */
final class RestartableNode {
  private final EventLoop loop;
  private final ProcessGroup group;
  private final Starter starter;
  private volatile ProcessNode process;
  private CompletableFuture<Void> lastStep = CompletableFuture.completedFuture(null);
  private int restarts;

  /** Starts a process of the node. */
  interface Starter {
    /**
     * Starts a process. Called on other threads.
     *
     * @param restarts how many processes of the node have ended
     * @return empty if it can't be started
     */
    Optional<ProcessNode> start(int restarts) throws InterruptedException;
  }

  private interface Step {
    void run() throws InterruptedException;
  }

  RestartableNode(EventLoop loop, ProcessGroup group, ProcessNode first, Starter starter) {
    this.loop = loop;
    this.group = group;
    this.starter = starter;
    process = first;
  }

  /** The last process that was started. */
  ProcessNode process() {
    return process;
  }

  void crash() {
    next(() -> process.end(group));
  }

  void restart(Consumer<ProcessNode> whenStarted) {
    restarts++;
    int number = restarts;
    next(
        () -> {
          Optional<ProcessNode> started = starter.start(number);
          if (started.isPresent()) {
            process = started.get();
            loop.post(() -> whenStarted.accept(started.get()));
          }
        });
  }

  private void next(Step step) {
    lastStep =
        lastStep.thenRunAsync(
            () -> {
              try {
                step.run();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            },
            task -> {
              Thread thread = new Thread(task, "node-restart");
              thread.setDaemon(true);
              thread.start();
            });
  }
}
