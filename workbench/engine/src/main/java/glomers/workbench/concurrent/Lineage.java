package glomers.workbench.concurrent;

/**
 * What a thread knows of the threads that have started it, one after the other. It does not refer
 * to them, so they can be collected. Confined to the simulation's threads.
 */
final class Lineage {
  /** Fewer levels may fan out by design: one thread for each value, then one for each peer. */
  private static final int MIN_LEVELS = 4;

  private long startNanos = -1;
  private int length; // the ancestors that were started at the same instant
  private int levels; // the ancestors that have started several threads
  private int children;

  /** Returns the lineage of a thread that this one starts. */
  Lineage child(long now) {
    Lineage child = new Lineage();
    child.startNanos = now;
    child.length = now == startNanos ? length + 1 : 0;
    child.levels = levels + (children++ > 0 ? 1 : 0);
    return child;
  }

  /** Returns how many threads have started each other while no time passed. */
  int length() {
    return length;
  }

  boolean multiplies() {
    return levels >= MIN_LEVELS;
  }
}
