package glomers.workbench.concurrent;

import glomers.common.node.Environment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Replaces the calls that create threads and executors, or make futures use them. */
@SuppressWarnings("ThreadPriorityCheck") // a program can read the priority, which decides nothing
public final class ThreadCalls {
  private ThreadCalls() {}

  @Static(Thread.class)
  public static Thread startVirtualThread(Runnable task) {
    return start(Thread.ofVirtual(), task);
  }

  /** A real builder would take these settings from the thread that runs the code. */
  @Static(Thread.class)
  public static Thread.Builder.OfPlatform ofPlatform() {
    Thread parent = BasicCalls.currentThread();
    return Thread.ofPlatform()
        .group(parent.getThreadGroup())
        .daemon(parent.isDaemon())
        .priority(parent.getPriority());
  }

  public static int activeCount(ThreadGroup group) {
    return NodeThreads.current().threadsOf(group).size();
  }

  public static void interrupt(ThreadGroup group) {
    NodeThreads.current().threadsOf(group).forEach(Thread::interrupt);
  }

  public static Thread start(Thread.Builder builder, Runnable task) {
    Thread thread = unstarted(builder, task);
    thread.start();
    return thread;
  }

  public static Thread unstarted(Thread.Builder builder, Runnable task) {
    return like(builder.unstarted(task), task);
  }

  public static ThreadFactory factory(Thread.Builder builder) {
    ThreadFactory real = builder.factory();
    return task -> like(real.newThread(task), task);
  }

  /** Copies the settings of a real thread, which is never started. */
  private static Thread like(Thread model, Runnable task) {
    ProgramThread thread =
        model.getName().matches("Thread-\\d+") // that number counts the threads of all simulations
            ? new ProgramThread(model.getThreadGroup(), task)
            : new ProgramThread(model.getThreadGroup(), task, model.getName());
    thread.isOfVirtual = model.isVirtual();
    thread.setDaemon(model.isDaemon());
    BasicCalls.setPriority(thread, model.getPriority());
    thread.setUncaughtExceptionHandler(model.getUncaughtExceptionHandler());
    return thread;
  }

  @Static(Executors.class)
  public static ThreadFactory defaultThreadFactory() {
    String prefix = "pool-" + (NodeThreads.current().count("pool") + 1) + "-thread-";
    return factory(ofPlatform().name(prefix, 1).daemon(false).priority(Thread.NORM_PRIORITY));
  }

  @Static(Executors.class)
  public static ExecutorService newVirtualThreadPerTaskExecutor() {
    return newThreadPerTaskExecutor(factory(Thread.ofVirtual()));
  }

  @Static(Executors.class)
  public static ExecutorService newThreadPerTaskExecutor(ThreadFactory factory) {
    return Executors.unconfigurableExecutorService(unbounded(0, factory));
  }

  @Static(Executors.class)
  public static ExecutorService newCachedThreadPool(ThreadFactory factory) {
    return unbounded(60, factory);
  }

  private static ExecutorService unbounded(long idleSeconds, ThreadFactory factory) {
    return new ProgramPool(
        0, Integer.MAX_VALUE, idleSeconds, TimeUnit.SECONDS, new SynchronousQueue<>(), factory);
  }

  @Static(Executors.class)
  public static ExecutorService newSingleThreadExecutor(ThreadFactory factory) {
    return Executors.unconfigurableExecutorService(newFixedThreadPool(1, factory));
  }

  @Static(Executors.class)
  public static ExecutorService newFixedThreadPool(int size, ThreadFactory factory) {
    return new ProgramPool(size, size, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
  }

  @Static(Executors.class)
  public static ScheduledExecutorService newSingleThreadScheduledExecutor(ThreadFactory factory) {
    return Executors.unconfigurableScheduledExecutorService(new ProgramScheduler(1, factory));
  }

  @Static(Executors.class)
  public static ScheduledExecutorService newScheduledThreadPool(int size, ThreadFactory factory) {
    return new ProgramScheduler(size, factory);
  }

  public static List<Future<Object>> invokeAll(
      ExecutorService pool, Collection<Callable<Object>> tasks, long time, TimeUnit unit)
      throws InterruptedException {
    List<Future<Object>> futures = new ArrayList<>();
    try {
      tasks.forEach(task -> futures.add(pool.submit(task)));
      Timeouts.until(unit.toNanos(time), pool, () -> futures.stream().allMatch(Future::isDone));
      return futures;
    } finally {
      futures.forEach(future -> future.cancel(true));
    }
  }

  public static Object invokeAny(
      ExecutorService pool, Collection<Callable<Object>> tasks, long time, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    return Timeouts.orThrow(unit.toNanos(time), pool, () -> pool.invokeAny(tasks));
  }

  /** Returns the executor of a future's {@code Async} methods. */
  public static Executor defaultExecutor(CompletableFuture<?> future) {
    return ForkJoinCalls.commonPool();
  }

  /** Supplies the executor that a call leaves out. */
  public static Executor asyncPool() {
    return NodeThreads.current().commonPool;
  }

  @Static(CompletableFuture.class)
  public static Executor delayedExecutor(long time, TimeUnit unit, Executor executor) {
    return task -> later(unit.toNanos(time), Alarm.Kind.TASK, () -> executor.execute(task));
  }

  public static CompletableFuture<?> orTimeout(
      CompletableFuture<?> future, long time, TimeUnit unit) {
    return expire(
        future, unit.toNanos(time), () -> future.completeExceptionally(new TimeoutException()));
  }

  public static CompletableFuture<?> completeOnTimeout(
      CompletableFuture<Object> future, Object value, long time, TimeUnit unit) {
    return expire(future, unit.toNanos(time), () -> future.complete(value));
  }

  private static CompletableFuture<?> expire(
      CompletableFuture<?> future, long nanos, Runnable action) {
    Environment.Timer alarm = later(nanos, Alarm.Kind.TIMEOUT, action);
    var _ = future.whenComplete((_, _) -> alarm.cancel());
    return future;
  }

  /** Runs a task after a delay, on a thread of its own. */
  private static Environment.Timer later(long nanos, Alarm.Kind kind, Runnable task) {
    NodeThreads node = NodeThreads.current();
    Runnable ordered = node.handOver(task);
    return node.after(
        nanos,
        kind,
        () -> new ProgramThread(ordered, "ForkJoinPool.commonPool-delayScheduler").start());
  }
}
