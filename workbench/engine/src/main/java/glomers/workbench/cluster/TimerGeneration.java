package glomers.workbench.cluster;

/**
 * Detects timers that multiply. The timers that one generation's tasks set form the next
 * generation. Retries and periodic tasks replace themselves, so their generations keep their size,
 * however many timers there are. Only exponential growth is reported. Confined to the event-loop
 * thread.
 */
final class TimerGeneration {
  /** Fewer generations may grow by design: one timer for each peer, then one for each value. */
  private static final int COMPARED = 8;

  private static final int MIN_SIZE = 4096;
  private static final double MIN_GROWTH = 1.5;

  /** This generation's size, and those of the last few. Older generations can be collected. */
  private final Size[] sizes = new Size[COMPARED];

  private TimerGeneration next; // null until a task of this generation sets a timer

  /** Counts the tasks of a generation that have set a timer. */
  private static final class Size {
    int tasks;
  }

  /** Creates a first generation. */
  TimerGeneration() {
    sizes[0] = new Size();
  }

  /** Counts a task that has begun to set timers, and returns the generation of these timers. */
  TimerGeneration next() {
    sizes[0].tasks++;
    if (next == null) {
      next = new TimerGeneration();
      System.arraycopy(sizes, 0, next.sizes, 1, COMPARED - 1);
    }
    return next;
  }

  /** Whether this generation is large, and each of the last few was much larger than its parent. */
  boolean isMultiplying() {
    boolean grows = sizes[0].tasks >= MIN_SIZE;
    for (int i = 1; grows && i < COMPARED; i++) {
      grows = sizes[i] != null && sizes[i - 1].tasks >= MIN_GROWTH * sizes[i].tasks;
    }
    return grows;
  }
}
