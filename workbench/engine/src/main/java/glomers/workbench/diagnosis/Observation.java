package glomers.workbench.diagnosis;

import glomers.workbench.finding.Located;
import glomers.workbench.machine.ProcessTree.Activity;
import glomers.workbench.message.Packet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The evidence that a {@link PostMortem} collected by sampling a silent process. Immutable.
 *
 * @param cpuNanos the processor time that the process used while it was sampled
 * @param waitedNanos how long the process waited for a processor meanwhile; 0 if unknown
 * @param samples the activity of the process's threads at each sample
 * @param replies the overdue replies that the process eventually wrote
 * @param where a phrase that says where the program is stuck, such as "is waiting at main.go:41"
 * @param peer a description of a reply that the process may be waiting for; empty if there is no
 *     such reply
 */
record Observation(
    String node,
    long cpuNanos,
    long waitedNanos,
    List<Activity> samples,
    Set<Sign> signs,
    List<Packet> replies,
    Optional<Located> where,
    String peer) {

  /** How long a process is sampled before its STDIN is closed. */
  static final long NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** The most samples in which an idle process may be seen running, as it can wake up briefly. */
  private static final int MAX_RUNNING_SAMPLES = 2;

  /** A clue to why the process did not reply. */
  enum Sign {
    /** The process sent a message before the examination, so it has finished starting. */
    STARTED,
    /** The process sent a message during the examination. */
    SPOKE,
    /** Some node replied late, but before its STDIN was closed, so all nodes may just be slow. */
    REPLY_WITH_OPEN_INPUT,
    /** The process exited after its STDIN was closed. */
    ENDED,
    /** Before STDIN was closed, the process was asked for a thread dump, which terminated it. */
    ENDED_BY_DUMP,
    /** The process logged that a handler was still running after STDIN was closed. */
    SLOW_HANDLER,
    /** The workbench and all its nodes used less than half of the machine's processor time. */
    LITTLE_CPU
  }

  boolean has(Sign sign) {
    return signs.contains(sign);
  }

  /** Whether the process used enough processor time to have replied, even on a busy machine. */
  boolean wasBusy() {
    return cpuNanos > NANOS / 10;
  }

  /**
   * Whether the process had work to do but was waiting for a processor or a disk. Samples with
   * unknown activity are ignored.
   */
  boolean wasDelayed() {
    return !wasBusy()
        && (waitedNanos > NANOS / 2
            || Collections.frequency(samples, Activity.RUNNING) > MAX_RUNNING_SAMPLES);
  }

  /** Whether other programs kept the process waiting for longer than it ran. */
  boolean wasStarved() {
    return has(Sign.LITTLE_CPU) && !wasIdle() && waitedNanos > cpuNanos;
  }

  /** Whether the process used almost no processor time, and was not waiting to run. */
  boolean wasIdle() {
    return cpuNanos <= NANOS / 50 && !wasDelayed();
  }

  /** Whether the operating system reported the state of the threads at every sample. */
  boolean isActivityKnown() {
    return !samples.contains(Activity.UNKNOWN);
  }

  /** Whether any sample found the process waiting for something other than input. */
  boolean slept() {
    return samples.contains(Activity.SLEEPING);
  }
}
