package glomers.workbench.concurrent;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * The monitors of a node's objects. Those of the JVM won't do, because the JVM wakes their waiters
 * from a real thread. Also knows who holds each lock. Confined to the simulation's threads.
 */
final class Monitors {
  private final NodeThreads node;
  private final IdentityHashMap<Object, Monitor> inUse = new IdentityHashMap<>();
  private final Map<Lock, SimulatedThread> holders = new WeakHashMap<>();

  private static final class Monitor {
    final List<SimulatedThread> entering = new ArrayList<>();
    final List<SimulatedThread> waiting = new ArrayList<>(); // for notify
    SimulatedThread holder;
    int depth;
    int users; // the threads that hold it, want it, or wait for notify
  }

  Monitors(NodeThreads node) {
    this.node = node;
  }

  void enter(SimulatedThread thread, Object object) {
    Monitor monitor = inUse.computeIfAbsent(object, _ -> new Monitor());
    if (monitor.holder != thread) {
      monitor.users++;
      acquire(thread, monitor);
    }
    monitor.depth++;
  }

  void exit(SimulatedThread thread, Object object) {
    Monitor monitor = held(thread, object);
    if (--monitor.depth == 0) {
      release(monitor);
      if (--monitor.users == 0) {
        inUse.remove(object);
      }
    }
  }

  /** Waits until no other thread holds the monitor of an object that is wanted. */
  void awaitRelease(SimulatedThread thread, Predicate<Object> isWanted) {
    for (Object object : inUse.keySet().toArray()) {
      if (isWanted.test(object)) {
        enter(thread, object);
        exit(thread, object);
        return;
      }
    }
  }

  static boolean isEntering(SimulatedThread thread) {
    return LockSupport.getBlocker(thread.thread) instanceof Monitor;
  }

  private static void acquire(SimulatedThread thread, Monitor monitor) {
    boolean isInterrupted = false;
    while (monitor.holder != null) {
      isInterrupted |= Thread.interrupted(); // or else park would return at once
      monitor.entering.add(thread);
      LockSupport.park(monitor);
      monitor.entering.remove(thread);
    }
    monitor.holder = thread;
    if (isInterrupted) {
      thread.thread.interrupt();
    }
  }

  /** Wakes all threads that want the monitor, so that the seed chooses among them. */
  private static void release(Monitor monitor) {
    monitor.holder = null;
    monitor.entering.forEach(thread -> LockSupport.unpark(thread.thread));
  }

  void await(SimulatedThread thread, Object object) throws InterruptedException {
    Monitor monitor = held(thread, object);
    int depth = monitor.depth;
    monitor.depth = 0;
    monitor.waiting.add(thread);
    release(monitor);
    while (monitor.waiting.contains(thread) && !thread.thread.isInterrupted()) {
      LockSupport.park(this);
    }
    boolean isInterrupted = monitor.waiting.remove(thread);
    acquire(thread, monitor);
    monitor.depth = depth;
    if (isInterrupted && Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  void wake(SimulatedThread thread, Object object, boolean all) {
    List<SimulatedThread> waiting = held(thread, object).waiting;
    for (int left = all ? waiting.size() : Math.min(1, waiting.size()); left > 0; left--) {
      LockSupport.unpark(waiting.remove(node.choices.nextInt(waiting.size())).thread);
    }
  }

  boolean holds(SimulatedThread thread, Object object) {
    Monitor monitor = inUse.get(object);
    return monitor != null && monitor.holder == thread;
  }

  private Monitor held(SimulatedThread thread, Object object) {
    if (!holds(thread, object)) {
      throw new IllegalMonitorStateException("current thread is not owner");
    }
    return inUse.get(object);
  }

  void lock(SimulatedThread thread, Lock lock) {
    thread.awaited = lock;
    lock.lock();
    holders.put(lock, thread);
  }

  /** Returns the holder of the monitor or lock that a thread waits for, if there is one. */
  Optional<SimulatedThread> holderFor(SimulatedThread thread) {
    return Optional.ofNullable(
        LockSupport.getBlocker(thread.thread) instanceof Monitor monitor
            ? monitor.holder
            : thread.awaited instanceof Lock lock ? holders.get(lock) : null);
  }
}
