package glomers.workbench.threads.races;

import glomers.workbench.threads.ThreadClock;
import glomers.workbench.threads.VectorClock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs the tasks of logical threads, tracking the running thread and its locks. Not thread-safe.
 */
final class LogicalThreads {
  private final Set<ThreadLocal<?>> startLocals = new HashSet<>();
  // The running thread holds these locks. The most recently acquired lock comes first.
  private List<HeldLock> locks = List.of();
  private final List<HeldLock> kept = new ArrayList<>(); // still held when their tasks ended
  private int count;
  private LogicalThread running;

  LogicalThread add(Sharing sharing) {
    return new LogicalThread(count++, sharing);
  }

  /**
   * Returns the running thread, or null during node startup, which happens before everything else.
   */
  LogicalThread running() {
    return running;
  }

  /** Returns the running thread's clock, or null if no logical thread is running. */
  ThreadClock clock() {
    return running == null ? null : running.clock;
  }

  /**
   * Runs a task as part of the given logical thread.
   *
   * @param before the vector clock of the events that happen before the task
   */
  void run(LogicalThread thread, VectorClock before, Runnable task) {
    running = thread;
    thread.clock.join(before);
    // A real node starts on another thread, so hide the ThreadLocal values set during startup.
    startLocals.forEach(ThreadLocal::remove);
    startLocals.clear();
    thread.resume();
    try {
      task.run();
    } finally {
      thread.pause();
      kept.addAll(locks);
      locks = List.of();
      running = null;
    }
  }

  /** Runs the turn of a simulated thread, within the task of another logical thread or of none. */
  void runTurn(LogicalThread thread, Runnable turn) {
    LogicalThread outer = running;
    running = thread;
    locks = thread.heldWhileWaiting;
    try {
      turn.run();
    } finally {
      thread.heldWhileWaiting = locks;
      locks = List.of();
      running = outer;
    }
  }

  int count() {
    return count;
  }

  void acquire(HeldLock lock) {
    locks = Stream.concat(Stream.of(lock), locks.stream()).toList();
  }

  void release(Object lock) {
    List<HeldLock> remaining = new ArrayList<>(locks);
    for (int i = 0; i < remaining.size(); i++) {
      if (remaining.get(i).lock() == lock) {
        remaining.remove(i);
        break;
      }
    }
    locks = remaining;
  }

  /** Returns a snapshot of the locks that the running thread holds. */
  List<HeldLock> locks() {
    return locks;
  }

  /** Whether the task that took this lock ended without releasing it. */
  boolean wasKept(HeldLock lock) {
    return kept.stream().anyMatch(it -> it.lock() == lock.lock() && it.site().equals(lock.site()));
  }

  boolean holds(Object lock) {
    return locks.stream().anyMatch(held -> held.lock() == lock);
  }

  /** Registers a {@code ThreadLocal} so that its value does not leak to other logical threads. */
  void track(ThreadLocal<?> local) {
    if (running == null) {
      startLocals.add(local);
    } else {
      running.track(local);
    }
  }
}
