package glomers.workbench.threads.interleaving;

import glomers.common.node.Disk;
import glomers.workbench.instrumentation.AccessKind;
import glomers.workbench.instrumentation.LibraryCall;
import glomers.workbench.instrumentation.LibraryCall.Operand;
import glomers.workbench.instrumentation.LibraryCall.Use;
import glomers.workbench.instrumentation.MethodEffects;
import glomers.workbench.instrumentation.Site;
import glomers.workbench.instrumentation.ThreadSafety;
import glomers.workbench.instrumentation.Views;
import glomers.workbench.threads.HappensBefore;
import java.io.PrintStream;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Handles the program's accesses to state that threads may share: reports each as a scheduling
 * point, and updates the models of locks and memory visibility. Each instance serves one run;
 * confined to the thread whose turn it is.
 */
final class SharedAccesses {
  /** Matches the names of methods that are assumed to hold a concurrent collection's lock. */
  private static final Pattern HOLDS_LOCK = Pattern.compile("(?!forEach$|iterator$|stream$).*");

  private final List<Site> sites;
  private final Turns turns;
  private final Monitors monitors;
  private final SchedulingPoints points;
  private final HappensBefore happensBefore;
  private final BlockingCalls blocking;
  private final NonVolatileFields fields = new NonVolatileFields();
  private final Views views = new Views();
  private final ReferenceSources referenceSources = new ReferenceSources();
  private final IdentityHashMap<Object[], LibraryCall> activeCalls = new IdentityHashMap<>();
  boolean observesDisk; // whether the order of replies and disk writes matters

  SharedAccesses(
      List<Site> sites,
      Turns turns,
      Monitors monitors,
      SchedulingPoints points,
      HappensBefore happensBefore) {
    this.sites = sites;
    this.turns = turns;
    this.monitors = monitors;
    this.points = points;
    this.happensBefore = happensBefore;
    blocking = new BlockingCalls(turns, monitors, happensBefore, views);
  }

  Views views() {
    return views;
  }

  void enter(ControlledThread current, Object monitor, int site) {
    points.reach(
        current,
        List.of(new PendingAccess(monitor, "monitor", true, false, null, true, null)),
        site);
    acquire(current, monitor, site);
  }

  private void acquire(ControlledThread current, Object monitor, int site) {
    if (current.isAt(site)) {
      current.line.waitsForLock = !monitors.isFreeFor(current, monitor);
    }
    turns.awaitLock(monitor, () -> monitors.isFreeFor(current, monitor), site);
    monitors.acquire(current, monitor, 1);
    current.onAcquire(monitor, monitor, site);
    happensBefore.enter(monitor);
  }

  void exit(ControlledThread current, Object monitor) {
    monitors.release(current, monitor);
    current.onRelease(monitor);
    happensBefore.exit(monitor);
    turns.recordProgress();
  }

  void read(ControlledThread current, Object owner, int site) {
    Site fieldSite = sites.get(site);
    String field = fieldSite.field().name();
    current.fieldOwner = owner;
    Optional<NonVolatileFields.Write> unseen =
        fieldSite.field().isVolatile()
            ? Optional.empty()
            : fields.unseenWrite(current, owner, field);
    boolean sawOld =
        points.reach(
            current, List.of(PendingAccess.of(owner, field, false)), site, unseen.isPresent());
    if (fieldSite.field().isVolatile()) {
      happensBefore.accessVolatile(owner, fieldSite.field(), false);
    } else if (sawOld) {
      current.unseenWrite = unseen.get();
      current.line.isOldValue = true;
      referenceSources.onOldValueRead(current, owner);
    } else {
      fields.unseenWrite(current, owner, field).ifPresent(write -> write.markSeenBy(current));
    }
  }

  void afterRead(ControlledThread current, Object value, int site) {
    if (value != null) {
      referenceSources.onRead(current, current.fieldOwner, sites.get(site).field(), value);
    }
  }

  void write(ControlledThread current, Object owner, Object old, int site) {
    Site fieldSite = sites.get(site);
    if (fieldSite.access() != AccessKind.INITIALIZE) {
      points.reach(current, List.of(PendingAccess.of(owner, fieldSite.field().name(), true)), site);
    }
    if (fieldSite.field().isVolatile()) {
      happensBefore.accessVolatile(owner, fieldSite.field(), true);
    } else {
      fields.write(current, owner, fieldSite.field().name(), old);
    }
    if (current.isAt(site)) {
      referenceSources.onWrite(current, owner, fieldSite.field());
    }
  }

  void element(ControlledThread current, Object array, int site) {
    points.reach(
        current, List.of(PendingAccess.of(array, "", sites.get(site).access().writes())), site);
  }

  /**
   * Handles a library call that the program is about to make. Returns true if the call was
   * emulated, in which case the program skips it and uses {@link #result()}.
   */
  boolean before(ControlledThread current, MethodEffects effects, Object[] arguments, int site) {
    LibraryCall call = new LibraryCall(effects, arguments, views);
    if (!current.isAlone()) {
      reach(current, call, site);
      turns.await(() -> areMonitorsFree(current, call), site, false);
    }
    happensBefore.before(call, operand -> {});
    if (arguments.length > 0 && blocking.emulate(current, effects, arguments, site)) {
      happensBefore.after(call, null);
      return true;
    }
    activeCalls.put(arguments, call);
    if (call.receiverMonitor() != null) {
      monitors.acquire(current, call.receiverMonitor(), 1);
    }
    current.atomicDepth += isAtomic(current, call) ? 1 : 0;
    return false;
  }

  Object result() {
    return blocking.result();
  }

  /**
   * Handles the end of a library call. If the call threw an exception, {@code returned} is null.
   */
  void after(ControlledThread current, Object[] arguments, Object returned) {
    LibraryCall call = activeCalls.remove(arguments);
    current.atomicDepth -= isAtomic(current, call) ? 1 : 0;
    monitors.release(current, call.receiverMonitor());
    happensBefore.after(call, returned);
    views.add(call.effects(), arguments, returned);
    blocking.after(current, call.effects(), call.receiver(), returned);
    if (call.effects().name().equals("onSpinWait")) {
      turns.yieldTurn();
    }
    turns.recordProgress();
  }

  private boolean areMonitorsFree(ControlledThread current, LibraryCall call) {
    return call.operands().stream()
        .filter(operand -> operand.isReceiver() || operand.use() != Use.UNKNOWN)
        .allMatch(operand -> monitors.isFreeFor(current, operand.monitor()));
  }

  /**
   * Whether the call may hold a lock inside the JDK while it runs the program's callbacks. Such a
   * call is not preempted, because a thread that needs that lock would end the run.
   */
  private static boolean isAtomic(ControlledThread current, LibraryCall call) {
    return !current.isAlone()
        && (call.receiver() instanceof PrintStream
            || call.effects().owner().equals("java/lang/IO")
            || call.operands().stream().anyMatch(operand -> holdsLock(call, operand)));
  }

  private static boolean holdsLock(LibraryCall call, Operand operand) {
    return operand.monitor() != null
        || (operand.isReceiver()
            && ThreadSafety.of(operand.state()) == ThreadSafety.CONCURRENT
            && (operand.object() instanceof Map || operand.object() instanceof Collection)
            && !(operand.state() instanceof ConcurrentSkipListMap)
            && HOLDS_LOCK.matcher(call.effects().name()).matches());
  }

  /**
   * Reports a library call as a scheduling point, if it accesses mutable state or makes a copy. If
   * the disk is observed, its calls conflict with each reply, and with each timer, whose task may
   * reply or sync.
   */
  private void reach(ControlledThread current, LibraryCall call, int site) {
    List<PendingAccess> accesses =
        call.operands().stream()
            .filter(operand ->
                operand.use() != Use.UNKNOWN
                    || !ThreadSafety.of(operand.state()).needsLock()
                    // Views of a part of an array are not tracked, so making one counts as the
                    // read.
                    || (call.effects().returnsView() && operand.state().getClass().isArray()))
            .flatMap(operand -> accessesTo(operand, call))
            .toList();
    if (!accesses.isEmpty() || call.effects().isConstructor()) {
      points.reach(current, accesses, site);
      if (!accesses.isEmpty() && accesses.get(0).writes() && current.isAt(site)) {
        referenceSources.onModify(current, call.arguments()[0]);
      }
    } else if (observesDisk
        && (call.receiver() instanceof Disk || call.effects().sendsOrSetsTimer())) {
      points.reach(current, List.of(PendingAccess.of(Disk.class, "", true)), site);
      if (call.receiver() instanceof Disk disk) { // its methods are synchronized
        turns.await(() -> monitors.isFreeFor(current, disk), site, false);
      }
    } else if (call.effects().sendsOrSetsTimer()) {
      points.recordLine(current, site, ExecutedLine.NO_POINT);
    }
  }

  private static Stream<PendingAccess> accessesTo(Operand operand, LibraryCall call) {
    Object state = operand.state();
    boolean blocks = operand.isReceiver() && BlockingCalls.isBlocking(call.effects(), state);
    boolean writes = operand.use() == Use.WRITE || blocks;
    Object monitor = operand.monitor() == null ? call.receiverMonitor() : operand.monitor();
    boolean needsLock = ThreadSafety.of(state).needsLock() && !state.getClass().isArray();
    boolean isPerKey =
        monitor == null && (call.usesExistingKey() || call.effects().name().equals("containsKey"));
    Integer keyHash = isPerKey ? Objects.hashCode(call.arguments()[1]) : null;
    boolean waits = blocks && BlockingCalls.waitsUntilAvailable(call.effects(), state);
    PendingAccess access = new PendingAccess(state, "", writes, needsLock, monitor, waits, keyHash);
    return call.usesPositions(operand)
        ? Stream.of(access, access.toPositions())
        : Stream.of(access);
  }
}
