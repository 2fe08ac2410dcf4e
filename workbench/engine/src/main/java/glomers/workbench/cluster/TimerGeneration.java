package glomers.workbench.cluster;

/**
 * Detects timers that multiply. A timer that a timer's task sets belongs to the next generation of
 * the same family. Retries and periodic tasks replace themselves, so their generations keep their
 * size, however many timers there are. Only a family that grows exponentially is reported. Confined
 * to the event-loop thread.
 */
final class TimerGeneration {
  /** Then a new family begins, so that a long chain of timers needs no more memory. */
  private static final int MAX_GENERATIONS = 16;

  /** Fewer generations may grow by design: one timer for each peer, then one for each value. */
  private static final int MIN_GENERATIONS = 7;

  private static final int MIN_SIZE = 4096;
  private static final double MIN_GROWTH = 1.5;

  private final int[] sizes; // for each generation of the family, the tasks that have set a timer
  private final int number;

  /** Creates the first generation of a new family. */
  TimerGeneration() {
    this(new int[MAX_GENERATIONS], 0);
  }

  private TimerGeneration(int[] sizes, int number) {
    this.sizes = sizes;
    this.number = number;
  }

  /** Counts a task that has begun to set timers, and returns the generation of these timers. */
  TimerGeneration next() {
    sizes[number]++;
    return number + 1 < MAX_GENERATIONS
        ? new TimerGeneration(sizes, number + 1)
        : new TimerGeneration();
  }

  /** Whether this generation is large, and each one was much larger than the one before it. */
  boolean isMultiplying() {
    boolean grows = number >= MIN_GENERATIONS && sizes[number] >= MIN_SIZE;
    for (int i = 1; grows && i <= number; i++) {
      grows = sizes[i] >= MIN_GROWTH * sizes[i - 1];
    }
    return grows;
  }
}
