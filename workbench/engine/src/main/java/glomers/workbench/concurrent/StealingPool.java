package glomers.workbench.concurrent;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Runs tasks as a {@link ForkJoinPool} does: a task that waits for a future or a condition makes
 * room for the next task, but one that sleeps does not. Confined to the simulation's threads.
 */
final class StealingPool extends AbstractExecutorService {
  private final NodeThreads node;
  private final String name;
  private final int size;
  private final SequencedMap<Object, Runnable> tasks = new LinkedHashMap<>(); // by a key each
  private final Set<SimulatedThread> alive = new LinkedHashSet<>();
  private final Set<SimulatedThread> working = new LinkedHashSet<>(); // those that made no room
  int mostThreads; // the JDK keeps the threads that it has started
  long taken; // counts the tasks
  private boolean isShutdown;

  StealingPool(NodeThreads node, String name, int size) {
    this.node = node;
    this.name = name;
    this.size = size;
  }

  @Override
  public void execute(Runnable task) {
    if (isShutdown) {
      throw new RejectedExecutionException();
    }
    add(new Object(), Objects.requireNonNull(task));
  }

  /** Accepts a task even after a shutdown, because the running tasks may still fork. */
  void add(Object key, Runnable task) {
    tasks.put(key, node.handOver(task));
    if (working.size() < size) {
      startNext();
    } else if (working.stream().allMatch(it -> it.thread.getState() == Thread.State.WAITING)) {
      node.observer.queues();
    }
  }

  /** Takes a task back. Returns false if it has begun. */
  boolean withdraw(Object key) {
    return tasks.remove(key) != null;
  }

  /** Waiting for such a future makes room. */
  @Override
  @SuppressWarnings("unchecked") // the JDK's own pool has the same cast
  protected <T> RunnableFuture<T> newTaskFor(Callable<T> task) {
    return (RunnableFuture<T>) ForkJoinTask.adaptInterruptible(task);
  }

  void afterTurn(SimulatedThread thread) {
    if (!thread.isAlive()) {
      alive.remove(thread);
    }
    if ((!thread.isAlive() || makesRoom(thread)) && working.remove(thread)) {
      startNext();
    }
  }

  private static boolean makesRoom(SimulatedThread thread) {
    Object blocker = LockSupport.getBlocker(thread.thread);
    return blocker instanceof ForkJoinPool.ManagedBlocker
        || blocker instanceof ForkJoinTask
        || blocker instanceof AbstractQueuedSynchronizer.ConditionObject;
  }

  private void startNext() {
    if (!tasks.isEmpty()) {
      Runnable task = tasks.pollFirstEntry().getValue();
      String full = name + "-worker-" + (working.size() + 1);
      SimulatedThread worker = new ProgramThread(ProgramThread.MAIN, task, full).simulated;
      worker.lineage = new Lineage(); // the program has passed a task, and started no thread
      worker.face.setDaemon(true);
      worker.executor = this;
      alive.add(worker);
      working.add(worker);
      mostThreads = Math.max(mostThreads, alive.size());
      taken++;
      worker.thread.start();
    }
  }

  /** As in the JDK, the common pool can't be shut down. */
  @Override
  public void shutdown() {
    isShutdown = this != node.commonPool;
  }

  @Override
  public List<Runnable> shutdownNow() {
    shutdown();
    if (isShutdown && !tasks.isEmpty()) {
      throw node.running().unsupported("stops a ForkJoinPool that still has tasks in its queues");
    }
    alive.stream().filter(_ -> isShutdown).forEach(it -> it.face.interrupt());
    return List.of();
  }

  @Override
  public boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public boolean isTerminated() {
    return isShutdown && alive.isEmpty();
  }

  @Override
  public boolean awaitTermination(long time, TimeUnit unit) throws InterruptedException {
    BooleanSupplier isOver = this == node.commonPool ? alive::isEmpty : this::isTerminated;
    return Timeouts.until(unit.toNanos(time), this, isOver) && isShutdown;
  }
}
