package glomers.workbench.concurrent;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;

/** Replaces the calls that would reach a real {@link ForkJoinPool}. */
public final class ForkJoinCalls {
  private ForkJoinCalls() {}

  @Static(Executors.class)
  public static ExecutorService newWorkStealingPool() {
    return new ProgramForkJoinPool();
  }

  @Static(Executors.class)
  public static ExecutorService newWorkStealingPool(int size) {
    return new ProgramForkJoinPool(size);
  }

  @Static(ForkJoinPool.class)
  public static ForkJoinPool commonPool() {
    return new ProgramForkJoinPool(1, NodeThreads.current().commonPool);
  }

  public static ForkJoinTask<?> fork(ForkJoinTask<?> task) {
    NodeThreads node = NodeThreads.current();
    StealingPool pool = node.running().executor instanceof StealingPool own ? own : node.commonPool;
    pool.add(() -> {
      task.quietlyInvoke();
      node.observer.releases(task);
    });
    return task;
  }

  @Static(ForkJoinTask.class)
  public static void invokeAll(ForkJoinTask<?> first, ForkJoinTask<?> second) {
    invokeAll(List.of(first, second));
  }

  @Static(ForkJoinTask.class)
  public static Collection<?> invokeAll(Collection<? extends ForkJoinTask<?>> tasks) {
    tasks.forEach(ForkJoinCalls::fork);
    for (ForkJoinTask<?> task : tasks) {
      task.join();
      NodeThreads.current().observer.acquires(task);
    }
    return tasks;
  }
}
