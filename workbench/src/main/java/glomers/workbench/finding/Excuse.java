package glomers.workbench.finding;

import java.util.concurrent.TimeUnit;

/**
 * The delay that would explain a finding: on a machine that holds things up for so long at that
 * time, a correct program may get it. {@link Delays} decides whether that happened. Immutable.
 *
 * @param nanos how long a delay it takes
 * @param from when it would matter from, on the loop's clock, in nanoseconds
 * @param to and until when
 */
public record Excuse(long nanos, long from, long to) {
  /** No delay is long enough: the finding is certain. */
  public static final long NEVER = Long.MAX_VALUE;

  /** A node that is held up for less has the processor when it needs it. */
  public static final long NOTICEABLE = TimeUnit.MILLISECONDS.toNanos(250);

  /** Even a delay that the workbench can't see is long enough, such as that of a node's start. */
  public static final long UNSEEN = 0;

  /** A delay at any time of a run. */
  public static Excuse anyTime(long nanos) {
    return new Excuse(nanos, 0, Long.MAX_VALUE);
  }
}
