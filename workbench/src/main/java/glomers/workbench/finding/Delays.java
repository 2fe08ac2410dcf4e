package glomers.workbench.finding;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * When something was held up in a run, and for how long. Times are on the loop's clock, in
 * nanoseconds. Not thread-safe.
 */
public final class Delays {
  private static final long SLOT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final NavigableMap<Long, Long> longest =
      new TreeMap<>(); // by the slot in which they ended

  /** Something was held up from one time to another. */
  public void add(long from, long to) {
    if (to > from) {
      longest.merge(to / SLOT_NANOS, to - from, Math::max);
    }
  }

  /** Whether the machine was too busy for a finding with this excuse to say anything. */
  public boolean explain(Excuse excuse) {
    return longestDuring(excuse) >= excuse.nanos();
  }

  /** The longest delay at the time of an excuse, in nanoseconds. */
  public long longestDuring(Excuse excuse) {
    return longest.tailMap(excuse.from() / SLOT_NANOS).entrySet().stream()
        .filter(slot -> slot.getKey() * SLOT_NANOS - slot.getValue() <= excuse.to())
        .mapToLong(Map.Entry::getValue)
        .max()
        .orElse(0);
  }
}
