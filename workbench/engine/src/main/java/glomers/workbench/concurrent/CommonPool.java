package glomers.workbench.concurrent;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.LockSupport;

/**
 * Stands in for the JDK's common pool on two processors, where that pool has one thread. As there,
 * a task that waits for a future or a condition makes room for the next task, but one that sleeps
 * does not. Confined to the simulation's threads.
 */
final class CommonPool implements Executor {
  private final NodeThreads node;
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private SimulatedThread worker; // null if the pool has room

  CommonPool(NodeThreads node) {
    this.node = node;
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(node.handOver(task));
    if (worker == null) {
      startNext();
    } else if (worker.thread.getState() == Thread.State.WAITING) {
      node.observer.queues();
    }
  }

  void afterTurn(SimulatedThread thread) {
    if (thread == worker && (!thread.isAlive() || makesRoom(thread))) {
      worker = null;
      startNext();
    }
  }

  private static boolean makesRoom(SimulatedThread thread) {
    Object blocker = LockSupport.getBlocker(thread.thread);
    return blocker instanceof ForkJoinPool.ManagedBlocker
        || blocker instanceof AbstractQueuedSynchronizer.ConditionObject;
  }

  private void startNext() {
    if (!tasks.isEmpty()) {
      worker = new ProgramThread(tasks.poll(), "ForkJoinPool.commonPool-worker-1").simulated;
      worker.thread.start();
    }
  }
}
