package glomers.workbench.threads;

import java.util.Arrays;

/**
 * A vector clock, which holds one time for each logical thread. A thread's actions up to that time
 * happen before the event that the clock describes. Not thread-safe.
 */
public final class VectorClock {
  private int[] times = {};

  VectorClock copy() {
    VectorClock copy = new VectorClock();
    copy.times = times.clone();
    return copy;
  }

  int time(int thread) {
    return thread < times.length ? times[thread] : 0;
  }

  void tick(int thread) {
    if (thread >= times.length) {
      times = Arrays.copyOf(times, thread + 1);
    }
    times[thread]++;
  }

  /** Sets this clock to the element-wise maximum of itself and {@code other}. */
  public void join(VectorClock other) {
    if (other.times.length > times.length) {
      times = Arrays.copyOf(times, other.times.length);
    }
    for (int thread = 0; thread < other.times.length; thread++) {
      times[thread] = Math.max(times[thread], other.times[thread]);
    }
  }
}
