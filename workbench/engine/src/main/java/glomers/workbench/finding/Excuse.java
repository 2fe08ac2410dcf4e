package glomers.workbench.finding;

import java.util.concurrent.TimeUnit;

/**
 * A delay that could explain a finding: if the machine stalls for this long within the given time
 * window, even a correct program may produce the finding. {@link Delays} decides whether that
 * happened. Immutable.
 *
 * @param nanos the minimum length of the delay
 * @param from the start of the window, in nanoseconds on the event loop's clock
 * @param to the end of the window, on the same clock
 */
public record Excuse(long nanos, long from, long to) {
  /** A special delay length, meaning that no delay can explain the finding. */
  public static final long NEVER = Long.MAX_VALUE;

  /** The length, in nanoseconds, at which a delay suggests an overloaded machine. */
  public static final long NOTICEABLE = TimeUnit.MILLISECONDS.toNanos(250);

  /**
   * A special delay length, meaning that the workbench can't measure the delay and so can't rule it
   * out. An example is a node's slow startup.
   */
  public static final long UNSEEN = 0;

  /**
   * A special delay length, meaning that other programs were seen to keep the node from running.
   */
  public static final long STARVED = -1;

  /** Returns an excuse whose time window covers the whole run. */
  public static Excuse anyTime(long nanos) {
    return new Excuse(nanos, 0, Long.MAX_VALUE);
  }
}
