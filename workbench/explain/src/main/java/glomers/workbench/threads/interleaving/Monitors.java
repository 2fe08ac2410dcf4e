package glomers.workbench.threads.interleaving;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Models the monitors of the program's objects. Threads acquire these instead of the JVM's
 * monitors, so that a blocked thread can yield to another. Not thread-safe.
 */
final class Monitors {
  private final IdentityHashMap<Object, Ownership> owned = new IdentityHashMap<>();
  private final IdentityHashMap<Object, List<Signal>> waiting = new IdentityHashMap<>();

  private static final class Ownership {
    final ControlledThread owner;
    int holdCount;

    Ownership(ControlledThread owner) {
      this.owner = owner;
    }
  }

  /** A waiting thread's wake-up flag, which is set when the thread is notified or signalled. */
  static final class Signal {
    boolean given;
  }

  boolean isFreeFor(ControlledThread thread, Object monitor) {
    Ownership ownership = owned.get(monitor);
    return ownership == null || ownership.owner == thread;
  }

  boolean isHeldBy(ControlledThread thread, Object monitor) {
    return owned.containsKey(monitor) && owned.get(monitor).owner == thread;
  }

  boolean isHeld(Object monitor) {
    return monitor != null && owned.containsKey(monitor);
  }

  /** Acquires the monitor {@code holdCount} times. No other thread may be holding it. */
  void acquire(ControlledThread thread, Object monitor, int holdCount) {
    owned.computeIfAbsent(monitor, any -> new Ownership(thread)).holdCount += holdCount;
  }

  void release(ControlledThread thread, Object monitor) {
    if (isHeldBy(thread, monitor) && --owned.get(monitor).holdCount == 0) {
      owned.remove(monitor);
    }
  }

  /** Releases the monitor as {@code wait} does, and returns the previous hold count. */
  int releaseFully(ControlledThread thread, Object monitor) {
    if (!isHeldBy(thread, monitor)) {
      throw new IllegalMonitorStateException("current thread is not owner");
    }
    return owned.remove(monitor).holdCount;
  }

  Signal addWaiter(Object monitorOrCondition) {
    Signal signal = new Signal();
    waiting.computeIfAbsent(monitorOrCondition, any -> new ArrayList<>()).add(signal);
    return signal;
  }

  void signal(Object monitorOrCondition, boolean all) {
    List<Signal> signals = waiting.getOrDefault(monitorOrCondition, new ArrayList<>());
    int count = all ? signals.size() : Math.min(1, signals.size());
    signals.subList(0, count).forEach(signal -> signal.given = true);
    signals.subList(0, count).clear();
  }
}
