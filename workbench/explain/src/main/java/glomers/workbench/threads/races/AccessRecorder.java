package glomers.workbench.threads.races;

import glomers.workbench.concurrent.SelfLocking;
import glomers.workbench.instrumentation.AccessKind;
import glomers.workbench.instrumentation.Field;
import glomers.workbench.instrumentation.LibraryCall;
import glomers.workbench.instrumentation.MethodEffects;
import glomers.workbench.instrumentation.Observer;
import glomers.workbench.instrumentation.Site;
import glomers.workbench.instrumentation.ThreadSafety;
import glomers.workbench.instrumentation.Views;
import glomers.workbench.threads.HappensBefore;
import glomers.workbench.threads.VectorClock;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * Records a run's accesses to state, and reports its synchronisation to {@link HappensBefore}.
 * Confined to the simulation's thread.
 */
final class AccessRecorder implements Observer {
  /** The methods of collections that store their last argument. */
  private static final Set<String> STORES = Set.of("add", "offer", "put", "putIfAbsent", "set");

  private final List<Site> sites;
  private final Runnable progress;
  private final Views views = new Views();
  private final LogicalThreads threads = new LogicalThreads();
  private final HappensBefore happensBefore = new HappensBefore(threads::clock);
  private final AccessedState state;
  private final IdentityHashMap<Object[], LibraryCall> activeCalls = new IdentityHashMap<>();
  private final IdentityHashMap<Object, Object> locksByCondition = new IdentityHashMap<>();
  private final VectorClock turns = new VectorClock();
  private final boolean hasThreads; // whether the threads are simulated, so that they can wait
  private Object valueToWrite; // the program is about to store this in a field; may be null
  private Object result;
  private int maxIndex; // the highest array index that the current task has accessed

  /**
   * Creates a recorder for one run.
   *
   * @param progress called as a task advances through an array. Instrumented code scans arrays
   *     slowly, so a long scan could otherwise be aborted as an endless loop
   */
  AccessRecorder(List<Site> sites, Runnable progress, boolean hasThreads) {
    this.hasThreads = hasThreads;
    this.sites = sites;
    this.progress = progress;
    state = new AccessedState(sites, threads, views);
  }

  void beginTask() {
    maxIndex = 0;
    happensBefore.beginTask();
  }

  LogicalThreads threads() {
    return threads;
  }

  /** Records that a simulated thread waits, or has ended. */
  void endTurn() {
    happensBefore.pause();
    turns.join(happensBefore.release());
  }

  /**
   * Orders the running thread after all turns so far. This stands in for the edges from the end of
   * a thread or task, and from an interrupt, whose beginnings lie inside the JDK.
   */
  void seeAllTurns() {
    happensBefore.acquire(turns);
  }

  HappensBefore happensBefore() {
    return happensBefore;
  }

  RaceCandidates candidates() {
    return state.candidates();
  }

  @Override
  public void useClass(String type, boolean initializes) {
    happensBefore.useClass(type, initializes);
  }

  @Override
  public void enter(Object monitor, int site) {
    threads.acquire(new HeldLock(monitor, sites.get(site)));
    happensBefore.enter(monitor);
  }

  @Override
  public void exit(Object monitor, int site) {
    threads.release(monitor);
    happensBefore.exit(monitor);
  }

  @Override
  public void read(Object owner, int site) {
    if (sites.get(site).access() != AccessKind.READ_TO_INCREMENT) {
      accessField(owner, site, false);
    }
  }

  @Override
  public void write(Object owner, Object old, int site) {
    boolean differs =
        valueToWrite != null
            && (old != null
                || ThreadSafety.of(valueToWrite) != ThreadSafety.OTHER
                || ThreadSafety.hasMutableField(valueToWrite));
    if (differs && threads.running() != null) {
      state.candidates().addDifferingValue(owner, sites.get(site).field(), valueToWrite);
    }
    valueToWrite = null;
    AccessKind access = sites.get(site).access();
    if (access != AccessKind.INITIALIZE || sites.get(site).field().isVolatile()) {
      if (access == AccessKind.INCREMENT_AND_USE) {
        accessField(owner, site, false);
      }
      accessField(owner, site, true);
    }
  }

  private void accessField(Object owner, int site, boolean writes) {
    Field field = sites.get(site).field();
    if (field.isVolatile()) {
      happensBefore.accessVolatile(owner, field, writes);
    } else {
      state.accessField(owner, field, site, writes);
    }
  }

  @Override
  public void element(Object array, int index, int site) {
    if (index > maxIndex) {
      maxIndex = index;
      progress.run();
    }
    state.accessElement(array, index, site);
  }

  @Override
  public void name(Object value, int site) {
    valueToWrite = sites.get(site).field().isFinal() ? null : value; // a final one has no write
    state.name(value, sites.get(site).field());
  }

  @Override
  public Views views() {
    return views;
  }

  @Override
  public boolean before(Object[] arguments, int site) {
    MethodEffects effects = sites.get(site).call();
    if (effects.isOverridden(arguments)) {
      return false;
    }
    if (effects.isMonitorMethod()) {
      result = threads.holds(arguments[0]);
      if (effects.name().equals("wait")) {
        happensBefore.exit(arguments[0]);
      }
      return !hasThreads;
    }
    awaitedLock(effects, arguments).ifPresent(happensBefore::unlock);
    LibraryCall call = new LibraryCall(effects, arguments, views);
    if (hasThreads) { // the call's accesses come after its wait for a lock
      call.operands().forEach(operand -> SelfLocking.beforeUse(operand.monitor()));
    }
    activeCalls.put(arguments, call);
    if (call.receiver() instanceof ThreadLocal<?> local && !hasThreads) {
      threads.track(local);
    } else if (call.receiverMonitor() != null) {
      threads.acquire(new HeldLock(call.receiverMonitor(), sites.get(site)));
    }
    happensBefore.before(call, operand -> state.accessOperand(call, operand, site));
    return false;
  }

  @Override
  public Object result() {
    return result;
  }

  @Override
  public void after(Object returned, Object[] arguments, int site) {
    LibraryCall call = activeCalls.remove(arguments);
    MethodEffects effects = sites.get(site).call();
    if (effects.name().equals("wait")) {
      happensBefore.enter(arguments[0]);
    }
    if (call == null) {
      return; // the program overrides the method, or it is one of a monitor
    }
    awaitedLock(effects, arguments).ifPresent(happensBefore::lock);
    if (seesEnd(call.receiver(), effects.name())) {
      seeAllTurns();
    }
    if (returned instanceof Condition && call.receiver() instanceof Lock lock) {
      locksByCondition.put(returned, views.backingObject(lock));
    }
    happensBefore.after(call, returned);
    if (call.receiver() instanceof Lock lock) {
      trackLock(lock, returned, site);
    } else if (call.receiverMonitor() != null) {
      threads.release(call.receiverMonitor());
    }
    views.add(call.effects(), arguments, returned);
    if (returned != null && arguments.length > 0 && !call.effects().returnsView()) {
      state.nameElement(returned, views.backingObject(arguments[0]));
    }
    Object last = arguments.length > 1 ? arguments[arguments.length - 1] : null;
    if (last != null && call.receiver() != null && STORES.contains(effects.name())) {
      state.nameElement(last, views.backingObject(call.receiver()));
    }
  }

  /** Whether a call may show that a thread or a task has ended. */
  private static boolean seesEnd(Object receiver, String method) {
    return switch (receiver) {
      case Thread _ -> method.matches("join|isAlive|getState");
      case ExecutorService _ -> method.matches("(invoke|await).*|close|isTerminated");
      case CompletionStage<?> _ -> false; // HappensBefore knows who completes a stage
      case Future<?> _ -> !method.equals("cancel");
      case CompletionService<?> _ -> !method.equals("submit");
      case null, default -> false;
    };
  }

  /** Returns the lock that a call releases while it awaits a condition. */
  private Optional<Object> awaitedLock(MethodEffects call, Object[] arguments) {
    return Optional.ofNullable(
        call.name().startsWith("await") ? locksByCondition.get(arguments[0]) : null);
  }

  private void trackLock(Object lock, Object returned, int site) {
    switch (sites.get(site).call().name()) {
      case "unlock" -> threads.release(lock);
      case "lock", "lockInterruptibly" -> threads.acquire(new HeldLock(lock, sites.get(site)));
      case "tryLock" -> {
        if (Boolean.TRUE.equals(returned)) {
          threads.acquire(new HeldLock(lock, sites.get(site)));
        }
      }
      default -> {}
    }
  }
}
