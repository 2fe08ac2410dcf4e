package glomers.workbench.loop;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Notices that the heap is full. The JVM throws no {@link OutOfMemoryError} as long as each
 * collection frees a little, so a run could crawl on for hours. Only what survives collections
 * counts, so a busy machine raises no alarm. The static methods are thread-safe.
 */
public final class HeapWatch {
  private static final double FULL = 0.95;
  private static final long POLL_MILLIS = 100;
  private static final int COLLECTIONS_PER_ALARM = 3;
  private static final int MAX_IGNORED_ALARMS = 4;
  private static final int RESERVE_BYTES = 1 << 20;
  private static final AtomicInteger ALARMS = new AtomicInteger();

  private static volatile byte[] reserve; // null from its release until the heap has room again

  private long lastCollection;
  private int fullInARow;

  HeapWatch() {}

  /**
   * Raises an alarm whenever the heap stays full. Only the workbench's own JVM runs this.
   *
   * @throws OutOfMemoryError if several alarms have freed nothing, because the code that fills the
   *     heap never calls {@link #throwIfFullSince}
   */
  public static void watch() throws InterruptedException {
    HeapWatch watch = new HeapWatch();
    while (watch.fullInARow <= MAX_IGNORED_ALARMS * COLLECTIONS_PER_ALARM) {
      Thread.sleep(POLL_MILLIS);
      try {
        watch.poll();
      } catch (OutOfMemoryError e) { // not even the poll fits
        ALARMS.incrementAndGet();
      }
    }
    throw new OutOfMemoryError("the heap is full");
  }

  /** Returns the number of alarms so far. */
  public static int alarms() {
    return ALARMS.get();
  }

  /** Throws an {@link OutOfMemoryError} if there have been more alarms than the given number. */
  public static void throwIfFullSince(int alarms) {
    if (ALARMS.get() > alarms) {
      throw new OutOfMemoryError("the heap is full");
    }
  }

  /** Frees a little memory, so that a run that has filled the heap can clean up and report it. */
  public static void releaseReserve() {
    reserve = null;
  }

  /** Whether an exception is an {@link OutOfMemoryError}, or was caused by one. */
  public static boolean isCauseOf(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .anyMatch(OutOfMemoryError.class::isInstance);
  }

  /** Returns a sentence that tells the user how to allow about four times as much memory. */
  public static String advice() {
    long gigabytes = (Runtime.getRuntime().maxMemory() >> 28) + 1;
    return "To allow more memory, set GLOMERS_HEAP, for example to " + gigabytes + "g.";
  }

  private void poll() {
    Runtime runtime = Runtime.getRuntime();
    double capacity = (double) runtime.maxMemory();
    // The management beans take time and memory to load, so they wait until half the heap is used.
    if (runtime.totalMemory() - runtime.freeMemory() < capacity / 2) {
      fullInARow = 0;
      if (reserve == null) {
        reserve = new byte[RESERVE_BYTES];
      }
    } else if (isAlarming(collections(), survivingShare(poolsAfterCollection(), capacity))) {
      ALARMS.incrementAndGet();
    }
  }

  /** Records the share of the heap that survived a collection. Returns whether an alarm is due. */
  boolean isAlarming(long collection, double surviving) {
    if (collection == lastCollection) {
      return false;
    }
    lastCollection = collection;
    fullInARow = surviving < FULL ? 0 : fullInARow + 1;
    return fullInARow > 0 && fullInARow % COLLECTIONS_PER_ALARM == 0;
  }

  private static long collections() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionCount)
        .sum();
  }

  /**
   * Returns the share of the heap that survived a collection. The survivor space is left out,
   * because some JDKs keep it empty even if the heap is full.
   */
  static double survivingShare(Map<String, MemoryUsage> poolsByName, double capacity) {
    long used = 0;
    long reserved = 0;
    for (Map.Entry<String, MemoryUsage> pool : poolsByName.entrySet()) {
      if (pool.getKey().contains("Survivor")) {
        reserved += Math.max(0, pool.getValue().getMax()); // -1 if the pool has no limit
      } else {
        used += pool.getValue().getUsed();
      }
    }
    return used / (capacity - reserved);
  }

  private static Map<String, MemoryUsage> poolsAfterCollection() {
    Map<String, MemoryUsage> pools = new LinkedHashMap<>();
    ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getCollectionUsage() != null)
        .forEach(pool -> pools.put(pool.getName(), pool.getCollectionUsage()));
    return pools;
  }
}
