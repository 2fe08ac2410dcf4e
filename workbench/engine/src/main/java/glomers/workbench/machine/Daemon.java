package glomers.workbench.machine;

/** Starts daemon threads that exit quietly when they are interrupted. */
public final class Daemon {
  private Daemon() {}

  /** A task that may block, and throws if it is interrupted. */
  public interface Task {
    void run() throws InterruptedException;
  }

  public static Thread start(String name, Task task) {
    Thread thread = new Thread(quietly(task), name);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  /**
   * Wraps a task so that it returns normally when interrupted, with the thread's interrupt status
   * restored.
   */
  public static Runnable quietly(Task task) {
    return () -> {
      try {
        task.run();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    };
  }
}
