package glomers.workbench.concurrent;

import java.util.Random;

/**
 * Stands in for {@code ThreadLocalRandom}, and draws the numbers of the running node. That class is
 * final, so {@link ConcurrentCode} replaces its name, and the two names must have the same length.
 */
public final class OwnRandom extends Random {
  private static final long serialVersionUID = 1L;
  private static final OwnRandom INSTANCE = new OwnRandom();

  private OwnRandom() {}

  public static OwnRandom current() {
    return INSTANCE;
  }

  /** The constructor of the superclass calls this, too. */
  @Override
  public synchronized void setSeed(long seed) {
    if (INSTANCE != null) {
      throw new UnsupportedOperationException();
    }
  }

  @Override
  protected int next(int bits) {
    return (int) (ClockCalls.nextSeed() >>> (Long.SIZE - bits));
  }

  /** The superclass would keep a number for the next call, which may be that of another run. */
  @Override
  public synchronized double nextGaussian() {
    return NodeThreads.current().random.nextGaussian();
  }
}
