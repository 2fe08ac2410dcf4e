package glomers.workbench.threads.interleaving;

import java.util.ArrayList;
import java.util.List;

/**
 * Determines an interleaving by specifying which thread starts and where threads are preempted.
 * Immutable.
 *
 * @param first the number of the thread that runs first
 * @param preemptions the preemptions, in the order in which they occur
 */
record ThreadSchedule(int first, List<Preemption> preemptions) {
  ThreadSchedule {
    preemptions = List.copyOf(preemptions);
  }

  static ThreadSchedule of(int first) {
    return new ThreadSchedule(first, List.of());
  }

  ThreadSchedule with(Preemption next) {
    List<Preemption> more = new ArrayList<>(preemptions);
    more.add(next);
    return new ThreadSchedule(first, more);
  }

  /** Returns this schedule without its last preemption, if it has any. */
  ThreadSchedule withoutLast() {
    return new ThreadSchedule(first, preemptions.subList(0, Math.max(0, preemptions.size() - 1)));
  }

  /** Returns the index of the earliest scheduling point at which a preemption can be appended. */
  int firstFreePoint() {
    return preemptions.isEmpty() ? 0 : preemptions.getLast().at() + 1;
  }

  /**
   * A deviation from normal execution at a scheduling point: either a switch to another thread, or
   * a read of an old value. Immutable.
   *
   * @param at the index of the {@link SchedulingPoint} in the run
   * @param to the number of the thread to switch to, or {@link #OLD_VALUE}
   */
  record Preemption(int at, int to) {
    /** A special thread number that requests a stale read instead of a switch of threads. */
    static final int OLD_VALUE = -1;
  }
}
