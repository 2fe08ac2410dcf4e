package glomers.workbench.threads.races;

import glomers.workbench.threads.ThreadClock;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * A sequence of tasks that a real node would run in order. A node has one logical thread for each
 * sender's messages, one for the node's timers, and one for each thread that the program starts.
 * Tasks of different logical threads are ordered only by synchronisation, such as a lock or a
 * message. Not thread-safe.
 */
final class LogicalThread {
  final Sharing sharing;
  final ThreadClock clock;
  List<HeldLock> heldWhileWaiting = List.of();
  private final IdentityHashMap<ThreadLocal<Object>, Object> locals = new IdentityHashMap<>();

  LogicalThread(int number, Sharing sharing) {
    this.sharing = sharing;
    clock = new ThreadClock(number);
  }

  /** Restores this logical thread's {@code ThreadLocal} values on the real thread. */
  void resume() {
    locals.forEach(ThreadLocal::set);
  }

  /**
   * Saves this logical thread's {@code ThreadLocal} values, and clears them from the real thread so
   * that the next logical thread does not see them.
   */
  void pause() {
    locals.replaceAll((local, old) -> local.get());
    locals.keySet().forEach(ThreadLocal::remove);
  }

  /** Registers a {@code ThreadLocal} to be saved and restored with this logical thread. */
  @SuppressWarnings("unchecked") // each value is restored to the ThreadLocal that it came from
  void track(ThreadLocal<?> local) {
    locals.putIfAbsent((ThreadLocal<Object>) local, null);
  }
}
