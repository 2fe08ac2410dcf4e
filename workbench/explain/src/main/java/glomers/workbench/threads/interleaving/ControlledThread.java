package glomers.workbench.threads.interleaving;

import glomers.workbench.instrumentation.MethodEffects;
import glomers.workbench.instrumentation.Observer;
import glomers.workbench.instrumentation.Probe;
import glomers.workbench.instrumentation.Views;
import glomers.workbench.threads.ThreadClock;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * A thread that runs one call of the program under the scheduler's control, and observes that
 * call's accesses. Only one such thread runs at a time, so its state needs no lock.
 */
final class ControlledThread implements Observer {
  /** The thread number of calls that run on their own, such as setup and the final reads. */
  static final int ALONE = -1;

  private final int number;
  private final String name;
  private final Runnable code;
  private final Scheduler scheduler;
  private final SharedAccesses accesses;
  private final ThreadClock clock;
  final IdentityHashMap<Object, LockHold> held = new IdentityHashMap<>(); // keyed by lock
  List<Object> locks = List.of(); // has one identifying object for each lock this thread holds
  int atomicDepth; // while this is positive, the thread must not be preempted
  int initializerDepth; // the number of class initialisers that this thread is in
  long steps; // the number of reads and library calls so far
  boolean isOptimistic; // true during a StampedLock's optimistic read, which may safely race
  NonVolatileFields.Write unseenWrite; // the write to hide from the current read, or null
  ExecutedLine line; // the line that this thread most recently recorded
  Object fieldOwner; // the object whose field is being read
  SchedulingPoint pending; // the point at which this thread is preempted, or null

  // Scheduling state, managed by Turns.
  volatile Thread realThread;
  private volatile boolean hasTurn;
  private volatile boolean isPaused;
  boolean isDone;
  int waitsAt = -1; // the site at which this thread is blocked, or -1
  boolean awaitsSignal; // whether it waits for something that a timer might provide
  Object awaitedLock; // the lock that this thread is blocked on, or null
  int callSite; // the site of the latest library call
  long waitsSince;
  int lastSwitch;

  /** Records where a thread acquired a lock, and how many times it currently holds the lock. */
  static final class LockHold {
    final Object state;
    final int site;
    int holdCount;

    LockHold(Object state, int site) {
      this.state = state;
      this.site = site;
    }
  }

  ControlledThread(int number, String name, Runnable code, Scheduler scheduler) {
    this.number = number;
    this.name = name;
    this.code = code;
    this.scheduler = scheduler;
    accesses = scheduler.accesses();
    clock = new ThreadClock(Math.max(0, number));
  }

  /**
   * Whether this thread's most recently recorded line is for the given site. Not every access is
   * recorded, so check this before adding details to {@link #line}.
   */
  boolean isAt(int site) {
    return line != null && line.site == site;
  }

  int number() {
    return number;
  }

  String name() {
    return name;
  }

  ThreadClock clock() {
    return clock;
  }

  /** Whether this thread's call runs on its own, with no concurrent calls. */
  boolean isAlone() {
    return number == ALONE;
  }

  void run() {
    Probe.setObserver(this);
    try {
      scheduler.happensBefore().beginTask();
      code.run();
      scheduler.checkLocksReleased(this);
    } finally {
      Probe.setObserver(Observer.NONE);
    }
  }

  void wake() {
    hasTurn = true;
    LockSupport.unpark(realThread);
  }

  void awaitTurn(Turns turns) {
    isPaused = true;
    while (!hasTurn) {
      LockSupport.park(turns);
    }
    isPaused = false;
    hasTurn = false;
  }

  /** Whether this thread has started, and waits for its next turn. Called on any thread. */
  boolean isPaused() {
    return isPaused && !hasTurn;
  }

  void onAcquire(Object lock, Object state, int site) {
    held.computeIfAbsent(lock, any -> new LockHold(state, site)).holdCount++;
    updateLocks();
  }

  void onRelease(Object lock) {
    held.computeIfPresent(lock, (any, entry) -> --entry.holdCount == 0 ? null : entry);
    updateLocks();
  }

  /** Whether this thread holds the lock, or the other side of the same read-write lock. */
  boolean holds(Object lock) {
    return held.keySet().stream()
        .anyMatch(own -> views().backingObject(own) == views().backingObject(lock));
  }

  private void updateLocks() {
    locks = held.values().stream().map(entry -> entry.state).toList();
  }

  /** Disables preemption while a class initialises, because the JVM holds a real lock then. */
  @Override
  public void initialize(boolean begins) {
    atomicDepth += begins ? 1 : -1;
    initializerDepth += begins ? 1 : -1;
  }

  @Override
  public void useClass(String type, boolean initializes) {
    if (!scheduler.isStopped()) {
      scheduler.happensBefore().useClass(type, initializes);
    }
  }

  @Override
  public void enter(Object monitor, int site) {
    accesses.enter(this, monitor, site);
  }

  @Override
  public void exit(Object monitor, int site) {
    if (!scheduler.isStopped()) {
      accesses.exit(this, monitor);
    }
  }

  @Override
  public void read(Object owner, int site) {
    scheduler.step(this, site);
    if (number == ALONE) {
      scheduler.points().countAccess();
    } else {
      accesses.read(this, owner, site);
    }
  }

  @Override
  public Object value(Object value, int site) {
    if (number == ALONE) {
      return value;
    }
    Object seen = unseenWrite == null ? value : unseenWrite.old;
    unseenWrite = null;
    recordValue(site, seen);
    accesses.afterRead(this, seen, site);
    return seen;
  }

  @Override
  public void write(Object owner, Object old, int site) {
    if (number != ALONE) {
      accesses.write(this, owner, old, site);
    }
  }

  @Override
  public void element(Object array, int index, int site) {
    scheduler.step(this, site);
    if (number == ALONE) {
      scheduler.points().countAccess();
    } else {
      accesses.element(this, array, site);
    }
  }

  @Override
  public Views views() {
    return accesses.views();
  }

  @Override
  public boolean before(Object[] arguments, int site) {
    MethodEffects call = scheduler.site(site).call();
    if (call.isOverridden(arguments)) {
      return false;
    }
    scheduler.step(this, site);
    callSite = site;
    return accesses.before(this, call, arguments, site);
  }

  @Override
  public Object result() {
    return accesses.result();
  }

  @Override
  public void after(Object result, Object[] arguments, int site) {
    MethodEffects call = scheduler.site(site).call();
    if (!call.isOverridden(arguments) && !scheduler.isStopped()) {
      accesses.after(this, arguments, result);
      recordValue(site, call.hasResult() && !call.isConstructor() ? result : "");
    }
  }

  @Override
  public void failed(Object[] arguments, int site) {
    if (!scheduler.site(site).call().isOverridden(arguments) && !scheduler.isStopped()) {
      accesses.after(this, arguments, null);
    }
  }

  /** Whether the collection is empty, if that can be seen without running the program's code. */
  private boolean isKnownEmpty(Collection<?> collection) {
    try {
      return views().backingObject(collection).getClass().getClassLoader() == null
          && collection.isEmpty();
    } catch (ConcurrentModificationException e) {
      return false; // an outdated sublist, which the program may never use
    }
  }

  private void recordValue(int site, Object value) {
    boolean isShort =
        value == null
            || value instanceof Number
            || value instanceof Boolean
            || (value instanceof Collection<?> list && isKnownEmpty(list));
    if (line != null && line.site == site && isShort) {
      line.value = String.valueOf(value);
    }
  }
}
