package glomers.workbench.diagnosis;

import glomers.workbench.machine.ProcessTree.Activity;
import glomers.workbench.message.Packet;
import glomers.workbench.program.language.Language;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What a {@link PostMortem} saw of a silent process. Immutable.
 *
 * @param usedNanos the processor time that it used while its STDIN was still open
 * @param waitedNanos for how long it waited for a processor meanwhile; 0 if that is unknown
 * @param looks what its threads did at each look meanwhile
 * @param replies the missing replies that it wrote after all
 * @param where where its own code waits, as a predicate
 * @param child the command of a process that it started, and that still runs
 * @param peer a sentence about the reply that it may wait for; empty if there is none
 */
record Observation(
    String node,
    long usedNanos,
    long waitedNanos,
    List<Activity> looks,
    Set<Sign> signs,
    List<Packet> replies,
    Optional<String> where,
    Optional<String> child,
    String peer,
    Optional<Language> language) {

  /** For how long a process is watched before its STDIN is closed. */
  static final long NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** An idle program does something now and then. */
  private static final int SELDOM = 2;

  /** What may be true of a process. */
  enum Sign {
    /** It had sent something before, so it has started. */
    STARTED,
    /** It sent something while it was examined. */
    SPOKE,
    /** It wrote a missing reply while its STDIN was open, or another node did. */
    REPLY_WITH_OPEN_INPUT,
    /** It ended when its STDIN was closed. */
    ENDED,
    /** It was asked for its threads before that, which ended it. */
    ASKED_FIRST,
    /** Its log has an error. */
    LOGGED_ERROR,
    /** Its source writes through a buffer, and never flushes it. */
    NEVER_FLUSHES
  }

  boolean has(Sign sign) {
    return signs.contains(sign);
  }

  /** Whether it had enough of the processors to reply, even on a busy machine. */
  boolean wasBusy() {
    return usedNanos > NANOS / 10;
  }

  /** Whether it had work, and waited for a processor or a disk. What is unknown does not count. */
  boolean wasDelayed() {
    return !wasBusy()
        && (waitedNanos > NANOS / 2 || Collections.frequency(looks, Activity.RUNNING) > SELDOM);
  }

  /** Whether nothing shows that it had work. */
  boolean wasIdle() {
    return usedNanos <= NANOS / 50 && !wasDelayed();
  }

  /** Whether the system told what its threads did. */
  boolean isKnown() {
    return !looks.contains(Activity.UNKNOWN);
  }

  /** Whether it waited for something other than input. */
  boolean slept() {
    return looks.contains(Activity.SLEEPING);
  }
}
