package glomers.workbench.finding;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Records when delays occurred during a run, and how long they lasted. Times are in nanoseconds on
 * the event loop's clock. Not thread-safe.
 */
public final class Delays {
  private static final long SLOT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final NavigableMap<Long, Long> longest =
      new TreeMap<>(); // maps each time slot to the longest delay that ended in it

  /** Records a delay that began at {@code from} and ended at {@code to}. */
  public void add(long from, long to) {
    if (to > from) {
      longest.merge(to / SLOT_NANOS, to - from, Math::max);
    }
  }

  /** Whether a delay of at least {@code excuse.nanos()} occurred in the excuse's time window. */
  public boolean explain(Excuse excuse) {
    return longestDuring(excuse) >= excuse.nanos();
  }

  /** Returns the longest delay in the excuse's time window, in nanoseconds; 0 if none. */
  public long longestDuring(Excuse excuse) {
    return longest.tailMap(excuse.from() / SLOT_NANOS).entrySet().stream()
        .filter(slot -> slot.getKey() * SLOT_NANOS - slot.getValue() <= excuse.to())
        .mapToLong(Map.Entry::getValue)
        .max()
        .orElse(0);
  }
}
