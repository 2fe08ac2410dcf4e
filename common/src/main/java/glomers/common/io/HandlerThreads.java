package glomers.common.io;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The threads that handle messages. Each sender's messages go to one thread, so a client's {@code
 * read} never overtakes its own {@code broadcast}. Confined to the thread that reads the messages.
 */
final class HandlerThreads {
  private static final int OVERHEAD_BYTES = 160; // a queued message's memory besides its data
  private static final long POLL_MILLIS = 50;

  private final List<BoundedExecutor> executors = new ArrayList<>();
  private long stalledMillis; // how long finish has waited since a task last finished
  private int lastUnfinished; // at the last poll

  HandlerThreads(int count) {
    for (int i = 0; i < count; i++) {
      executors.add(new BoundedExecutor("handler-" + i));
    }
  }

  /** Queues the task for a message of this size. Blocks while the sender's thread has no room. */
  void execute(String sender, int bytes, Runnable task) {
    int index = Math.floorMod(sender.hashCode(), executors.size());
    executors.get(index).execute(bytes + OVERHEAD_BYTES, task);
  }

  /**
   * Waits for the queued tasks, and returns whether they have all finished. Gives up if no task has
   * finished for {@code patienceMillis}. A further call continues the same wait.
   *
   * @param isExcused stops that clock while it is true
   */
  boolean finish(long patienceMillis, BooleanSupplier isExcused) throws InterruptedException {
    for (BoundedExecutor executor : executors) {
      while (stalledMillis < patienceMillis && !executor.finish(POLL_MILLIS)) {
        if (unfinished() != lastUnfinished) {
          lastUnfinished = unfinished();
          stalledMillis = 0;
        } else if (!isExcused.getAsBoolean()) {
          stalledMillis += POLL_MILLIS;
        }
      }
    }
    return unfinished() == 0;
  }

  /** Returns the number of tasks that are queued or running. */
  int unfinished() {
    int unfinished = 0;
    for (BoundedExecutor executor : executors) {
      unfinished += executor.unfinished();
    }
    return unfinished;
  }

  /** Returns the threads that have unfinished tasks. */
  List<Thread> busy() {
    return executors.stream()
        .filter(it -> it.unfinished() > 0)
        .map(BoundedExecutor::thread)
        .toList();
  }
}
