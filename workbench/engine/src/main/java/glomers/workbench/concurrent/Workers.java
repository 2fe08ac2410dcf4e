package glomers.workbench.concurrent;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.AbortPolicy;

/**
 * Gives a pool of the JDK simulated threads, and has what the stand-ins for pools share. Confined
 * to the simulation's threads.
 */
final class Workers implements ThreadFactory {
  final ThreadFactory factory; // the program's
  private final ThreadPoolExecutor pool;
  int starting; // the threads that have not had a turn yet

  Workers(ThreadPoolExecutor pool, ThreadFactory factory) {
    this.pool = pool;
    this.factory = Objects.requireNonNull(factory, "threadFactory");
  }

  /** The pool starts a thread without calling {@code start}, so it can't get the program's one. */
  @Override
  public Thread newThread(Runnable work) {
    Thread made =
        factory.newThread(() -> {
          starting--;
          work.run();
        });
    if (!(made instanceof ProgramThread worker)) {
      return made; // null, by which a factory refuses
    }
    starting++;
    worker.simulated.executor = pool;
    return worker.simulated.thread;
  }

  /** Replaces the JDK's text for a pool, which has an identity hash code. */
  static String describe(String text) {
    return "ThreadPoolExecutor" + text.substring(text.indexOf('['));
  }

  /** Runs code that may reject a task. The JDK's message would have the task's hash code. */
  static void mayReject(ThreadPoolExecutor pool, Runnable code) {
    try {
      code.run();
    } catch (RejectedExecutionException e) {
      boolean isOfJdk = pool.getRejectedExecutionHandler().getClass() == AbortPolicy.class;
      throw isOfJdk ? new RejectedExecutionException("Task rejected from " + pool) : e;
    }
  }

  @SuppressWarnings("unchecked") // a proxy has no type arguments
  static BlockingQueue<Runnable> queue(InvocationHandler calls) {
    Class<?>[] types = {BlockingQueue.class};
    return (BlockingQueue<Runnable>) Proxy.newProxyInstance(null, types, calls);
  }
}
