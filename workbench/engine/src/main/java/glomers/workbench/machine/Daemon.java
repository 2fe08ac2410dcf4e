package glomers.workbench.machine;

/** Starts daemon threads that exit quietly when they are interrupted. */
public final class Daemon {
  private Daemon() {}

  /** A task that may block, and throws if it is interrupted. */
  public interface Task {
    void run() throws InterruptedException;
  }

  public static Thread start(String name, Task task) {
    return Thread.ofPlatform().daemon().name(name).start(quietly(task));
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
