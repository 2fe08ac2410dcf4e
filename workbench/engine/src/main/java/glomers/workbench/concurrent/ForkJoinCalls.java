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
    NodeThreads node = NodeThreads.current();
    if (node.shownPool == null) {
      node.shownPool = new ProgramForkJoinPool(getCommonPoolParallelism(), node.commonPool);
    }
    return node.shownPool;
  }

  @Static(ForkJoinPool.class)
  public static int getCommonPoolParallelism() {
    return JvmCalls.PROCESSORS - 1;
  }

  private static StealingPool poolOf(SimulatedThread thread) {
    return thread.executor instanceof StealingPool own ? own : thread.node.commonPool;
  }

  public static ForkJoinTask<?> fork(ForkJoinTask<?> task) {
    NodeThreads node = NodeThreads.current();
    poolOf(node.running())
        .add(
            task,
            () -> {
              task.quietlyInvoke();
              node.observer.releases(task);
            });
    return task;
  }

  /** As in the JDK, the thread runs a forked task itself unless another has begun it. */
  public static Object join(ForkJoinTask<?> task) {
    boolean isLeft =
        NodeThreads.runningThread().filter(it -> poolOf(it).withdraw(task)).isPresent();
    return isLeft ? task.invoke() : task.join();
  }

  @Static(ForkJoinTask.class)
  public static void invokeAll(ForkJoinTask<?> first, ForkJoinTask<?> second) {
    invokeAll(List.of(first, second));
  }

  @Static(ForkJoinTask.class)
  public static Collection<?> invokeAll(Collection<? extends ForkJoinTask<?>> tasks) {
    for (ForkJoinTask<?> task : tasks) {
      var _ = fork(task);
    }
    for (ForkJoinTask<?> task : tasks) {
      join(task);
      NodeThreads.current().observer.acquires(task);
    }
    return tasks;
  }
}
