package glomers.workbench.threads.interleaving;

import glomers.workbench.finding.SourceLocation;
import glomers.workbench.guard.ProgramFrames;
import glomers.workbench.instrumentation.ThreadSafety;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Records a run's scheduling points and executed lines, and applies the schedule's preemptions as
 * threads reach those points. Confined to the thread whose turn it is.
 */
final class SchedulingPoints {
  /**
   * The maximum number of scheduling points that one thread records at one site. A loop's later
   * iterations are assumed to reveal nothing new.
   */
  private static final int MAX_VISITS = 30;

  private static final int MAX_POINTS = 20_000;

  /** The number of accesses after which a thread must yield, in case it is busy-waiting. */
  private static final int MAX_ACCESSES_PER_TURN = 1_000;

  /** How many turns an atomic call may last, because even a callback can be busy-waiting. */
  private static final int ATOMIC_TURNS = 5;

  private final int siteCount;
  private final ThreadSchedule schedule;
  private final Turns turns;
  private final Monitors monitors;
  private final boolean isDetailed;
  private final List<SchedulingPoint> all = new ArrayList<>();
  private final List<ExecutedLine> lines = new ArrayList<>();
  private Optional<OverlappingAccess> overlap = Optional.empty();
  private int[] visits = {}; // visit counts, indexed by thread and site
  private int nextPreemption; // index into the schedule's preemptions
  private int accessCount;
  private int accessesInTurn;

  /**
   * Creates an instance for one run.
   *
   * @param siteCount the number of instrumented sites in the program
   * @param isDetailed whether to record the caller of each executed line. Doing so requires
   *     capturing a stack trace for each line
   */
  SchedulingPoints(
      int siteCount, ThreadSchedule schedule, Turns turns, Monitors monitors, boolean isDetailed) {
    this.siteCount = siteCount;
    this.schedule = schedule;
    this.turns = turns;
    this.monitors = monitors;
    this.isDetailed = isDetailed;
  }

  void begin(int threads) {
    visits = new int[threads * siteCount];
  }

  List<SchedulingPoint> all() {
    return all;
  }

  List<ExecutedLine> lines() {
    return lines;
  }

  /** Returns the run's first simultaneous access by two threads to a non-thread-safe collection. */
  Optional<OverlappingAccess> overlap() {
    return overlap;
  }

  /** Returns this run's count of state accesses, which the search uses to limit its work. */
  int accessCount() {
    return accessCount;
  }

  void countAccess() {
    accessCount++;
  }

  /** Records a scheduling point for the upcoming accesses, and preempts the thread if scheduled. */
  void reach(ControlledThread current, List<PendingAccess> accesses, int site) {
    reach(current, accesses, site, false);
  }

  /**
   * Records a scheduling point for the accesses that the thread is about to make, and applies any
   * preemption scheduled there. Records nothing if the thread runs alone, or a limit on points has
   * been reached.
   *
   * @param hasOldValue whether the access is a read that could miss the field's latest write
   * @return whether the schedule makes the read see the old value
   */
  boolean reach(
      ControlledThread current, List<PendingAccess> accesses, int site, boolean hasOldValue) {
    if (current.isAlone()) {
      return false;
    }
    turns.throwIfStopped();
    turns.recordProgress();
    accessCount++;
    if (++visits[current.number() * siteCount + site] > MAX_VISITS || all.size() == MAX_POINTS) {
      yieldPeriodically(current);
      return false;
    }
    int others = 0;
    for (ControlledThread thread :
        current.atomicDepth > 0 ? List.<ControlledThread>of() : turns.threads()) {
      others |= thread != current && turns.canRun(thread) ? 1 << thread.number() : 0;
    }
    int number = all.size();
    SchedulingPoint point =
        new SchedulingPoint(current.number(), site, accesses, current.locks, others, hasOldValue);
    all.add(point);
    boolean seesOld = false;
    if (nextPreemption < schedule.preemptions().size()
        && schedule.preemptions().get(nextPreemption).at() == number) {
      int to = schedule.preemptions().get(nextPreemption).to();
      nextPreemption++;
      seesOld = to == ThreadSchedule.Preemption.OLD_VALUE && hasOldValue;
      if (to >= 0 && (others & 1 << to) != 0) {
        current.pending = point;
        accessesInTurn = 0;
        turns.switchTo(turns.threads().get(to));
        current.pending = null;
      }
    } else {
      yieldPeriodically(current);
    }
    detectOverlap(current, point);
    recordLine(current, site, number);
    return seesOld;
  }

  /**
   * Keeps only the first executed line of each thread and site, so that a table shows an endless
   * loop once. Returns the site at which the loop accesses what another thread has accessed, if
   * any.
   */
  OptionalInt collapseLoop(ControlledThread looping) {
    Set<List<Integer>> seen = new HashSet<>();
    lines.removeIf(line -> !seen.add(List.of(line.thread, line.site)));
    overlap = Optional.empty(); // it refers to a position in the lines
    boolean[] conflicting = Conflicts.conflictingPoints(all);
    return IntStream.range(0, all.size())
        .filter(i -> conflicting[i] && all.get(i).thread() == looping.number())
        .map(i -> all.get(i).site())
        .filter(site -> visits[looping.number() * siteCount + site] > MAX_ACCESSES_PER_TURN)
        .findFirst();
  }

  private void yieldPeriodically(ControlledThread current) {
    if (++accessesInTurn > MAX_ACCESSES_PER_TURN * (current.atomicDepth == 0 ? 1 : ATOMIC_TURNS)
        && current.initializerDepth == 0) {
      accessesInTurn = 0;
      turns.yieldTurn();
    }
  }

  void recordLine(ControlledThread current, int site, int point) {
    current.line = new ExecutedLine(current.number(), site, point);
    lines.add(current.line);
    if (isDetailed) {
      List<SourceLocation> frames = ProgramFrames.lines(new Throwable().getStackTrace());
      current.line.caller = frames.size() > 1 ? frames.get(1) : SourceLocation.NONE;
    }
  }

  /**
   * Records an overlap if the current thread and a preempted thread are about to make conflicting
   * accesses to the same unprotected collection. Only the first overlap is kept.
   */
  private void detectOverlap(ControlledThread current, SchedulingPoint point) {
    for (ControlledThread other : turns.threads()) {
      if (other == current || other.pending == null || current.isOptimistic || other.isOptimistic) {
        continue;
      }
      for (PendingAccess access : point.accesses()) {
        for (PendingAccess otherAccess : other.pending.accesses()) {
          boolean isLocked =
              (access.monitor() != null && access.monitor() == otherAccess.monitor())
                  || monitors.isHeld(access.monitor())
                  || monitors.isHeld(otherAccess.monitor());
          if (access.needsLock()
              && !access.hasOtherKey(otherAccess)
              && access.conflictsWith(otherAccess)
              && !isLocked) {
            overlap =
                overlap.or(() ->
                    Optional.of(
                        new OverlappingAccess(
                            ThreadSafety.typeName(access.state()),
                            lines.size(),
                            other.number(),
                            other.pending.site(),
                            current.number(),
                            point.site())));
          }
        }
      }
    }
  }
}
