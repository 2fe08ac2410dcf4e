package glomers.workbench.loop;

import static org.assertj.core.api.Assertions.assertThat;

/** Threads of the tests. */
final class Threads {
  private Threads() {}

  interface Task {
    void run() throws InterruptedException;
  }

  static Thread start(Task task) {
    Thread thread =
        new Thread(() -> {
          try {
            task.run();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  static void awaitWaiting(Thread thread) {
    while (thread.getState() != Thread.State.WAITING
        && thread.getState() != Thread.State.TIMED_WAITING) {
      assertThat(thread.isAlive()).isTrue();
      Thread.onSpinWait();
    }
  }
}
