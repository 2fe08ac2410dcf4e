package glomers.workbench.threads.interleaving;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.instrumentation.Site;
import glomers.workbench.threads.HappensBefore;
import glomers.workbench.threads.ThreadClock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Runs the program's calls according to a {@link ThreadSchedule}, and detects calls that block
 * indefinitely. Each instance serves one run; confined to the thread whose turn it is.
 */
final class Scheduler {
  /** Restarts the guard's time limit this often, so that a slow machine finds the same loops. */
  private static final int STEPS_PER_TIME_LIMIT = 50_000;

  private final List<Site> sites;
  private final ThreadSchedule schedule;
  private final ProgramGuard guard;
  private final Turns turns;
  private final HappensBefore happensBefore = new HappensBefore(this::clock);
  private final SchedulingPoints points;
  private final SharedAccesses accesses;
  private final List<InterleavingFailure> failures = new ArrayList<>();
  private final long maxSteps;
  private long longestCall;
  private boolean awaitsSignal;

  /**
   * Creates a scheduler for one run.
   *
   * @param isDetailed whether to record the caller of each executed line
   * @param maxSteps the number of {@linkplain #step steps} after which a call is considered endless
   */
  Scheduler(
      List<Site> sites,
      ThreadSchedule schedule,
      ProgramGuard guard,
      boolean isDetailed,
      long maxSteps) {
    this.maxSteps = maxSteps;
    this.sites = sites;
    this.schedule = schedule;
    this.guard = guard;
    turns = new Turns(guard, happensBefore);
    Monitors monitors = new Monitors();
    points = new SchedulingPoints(sites.size(), schedule, turns, monitors, isDetailed);
    accesses = new SharedAccesses(sites, turns, monitors, points, happensBefore);
  }

  private ThreadClock clock() {
    ControlledThread running = turns.running();
    return running == null || running.isAlone() ? null : running.clock();
  }

  Site site(int number) {
    return sites.get(number);
  }

  SharedAccesses accesses() {
    return accesses;
  }

  SchedulingPoints points() {
    return points;
  }

  /**
   * Returns the failures detected while the calls ran: deadlocks, locks that were never released,
   * and simultaneous accesses to a non-thread-safe collection.
   */
  List<InterleavingFailure> failures() {
    List<InterleavingFailure> all = new ArrayList<>(failures);
    points.overlap().map(OverlappingAccess::failure).ifPresent(all::add);
    return all;
  }

  /** Whether a call was left waiting for something other than a lock or a reply. */
  boolean awaitsSignal() {
    return awaitsSignal;
  }

  boolean isStopped() {
    return turns.isStopped();
  }

  HappensBefore happensBefore() {
    return happensBefore;
  }

  /** Returns the number of {@linkplain #step steps} in the longest call so far. */
  long longestCall() {
    return longestCall;
  }

  /** Counts a read or a library call. Fails and aborts the run if the thread has made too many. */
  void step(ControlledThread thread, int site) {
    turns.throwIfStopped();
    longestCall = Math.max(longestCall, ++thread.steps);
    if (thread.steps > maxSteps && thread.initializerDepth > 0) {
      throw turns.abort(); // an initialiser never yields, so it may be waiting for a paused thread
    } else if (thread.steps > maxSteps) {
      SourceLocation location = site(points.collapseLoop(thread).orElse(site)).location();
      failures.add(
          new InterleavingFailure(
              FindingKind.HANDLER_TIMEOUT,
              "a thread is stuck in a loop at " + location + " while handling " + thread.name(),
              location));
      throw turns.abort();
    } else if (!thread.isAlone() && thread.steps % STEPS_PER_TIME_LIMIT == 0) {
      guard.progress();
    }
  }

  /** Runs a call on the current thread without preemption. Does nothing if the run has stopped. */
  void runAlone(String name, Runnable code) {
    if (!isStopped() && turns.running() == null) {
      ControlledThread thread = new ControlledThread(ControlledThread.ALONE, name, code, this);
      turns.runAlone(thread, thread::run);
      recordDeadlock();
    } else if (!isStopped()) { // the running call is starting a node, so reuse its thread
      ControlledThread thread = turns.running();
      thread.atomicDepth++;
      try {
        code.run();
      } finally {
        thread.atomicDepth--;
      }
    }
  }

  /** Runs the threads, interleaved according to the schedule, and waits for them to end. */
  void runConcurrently(List<ControlledThread> threads) {
    if (!isStopped()) {
      points.begin(threads.size());
      turns.run(threads, schedule.first());
      recordDeadlock();
    }
  }

  private void recordDeadlock() {
    if (!turns.blocked().isEmpty() && failures.isEmpty()) {
      List<SourceLocation> locations = new ArrayList<>();
      List<String> waiting = new ArrayList<>();
      for (ControlledThread thread : turns.blocked()) {
        SourceLocation location = site(thread.waitsAt).location();
        locations.add(location);
        awaitsSignal |= thread.awaitsSignal;
        waiting.add(location + " while handling " + thread.name());
      }
      failures.add(
          new InterleavingFailure(
              FindingKind.HANDLER_TIMEOUT,
              waiting.size() == 1
                  ? "a thread waits forever at " + waiting.get(0)
                  : "the threads are deadlocked: one waits at "
                      + String.join(", and another at ", waiting),
              locations.toArray(SourceLocation[]::new)));
    }
  }

  /**
   * Fails and stops the run if a thread still holds a lock when its call ends, because no other
   * thread can release that lock.
   */
  void checkLocksReleased(ControlledThread thread) {
    turns.throwIfStopped(); // an aborted call skips its unlocking
    thread.held.values().stream()
        .min(Comparator.comparingInt(lock -> lock.site))
        .ifPresent(lock -> {
          failures.add(
              new InterleavingFailure(
                  FindingKind.HANDLER_TIMEOUT,
                  "a thread finishes handling %s without releasing the lock taken at %s, so the next thread that needs the lock will wait forever"
                      .formatted(thread.name(), site(lock.site).location()),
                  site(lock.site).location()));
          turns.stop();
        });
  }
}
