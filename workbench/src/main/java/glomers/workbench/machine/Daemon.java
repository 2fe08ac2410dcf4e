package glomers.workbench.machine;

/** Threads that never keep the JVM alive, and that end when they are interrupted. */
public final class Daemon {
  private Daemon() {}

  /** What such a thread does. */
  public interface Task {
    void run() throws InterruptedException;
  }

  public static Thread start(String name, Task task) {
    Thread thread = new Thread(quietly(task), name);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  /** A task that ends at an interrupt, and leaves its thread interrupted. */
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
