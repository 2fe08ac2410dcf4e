package glomers.workbench.run;

import glomers.workbench.loop.EventLoop;
import java.util.concurrent.TimeUnit;

/**
 * Extra time between a simulation's recovery and its last reads, in which clients stay silent. It
 * ends early if the nodes use up its events. Immutable.
 *
 * @param maxEventsBefore the limit for the run before the overtime; a longer run is not completed
 */
public record Overtime(int seconds, long maxEvents, long maxEventsBefore) {
  /** For an explanation, which is not worth repeating a huge run. */
  public static final Overtime BRIEF = new Overtime(60, 50_000, 1_000_000);

  /** For a verdict. */
  public static final Overtime AMPLE = new Overtime(60, 2_000_000, Long.MAX_VALUE);

  /** Returns this overtime, prolonged if it is shorter than so many seconds. */
  public Overtime atLeast(long minSeconds) {
    return new Overtime((int) Math.max(seconds, minSeconds), maxEvents, maxEventsBefore);
  }

  /** Returns the first half of this overtime. */
  public Overtime halved() {
    return new Overtime(seconds / 2, maxEvents / 2, maxEventsBefore);
  }

  /** Begins the overtime, and runs {@code lastReads} at its end. */
  void begin(EventLoop loop, Runnable lastReads) {
    long lastEvent = loop.events() + maxEvents;
    loop.stopAfter(lastEvent + maxEvents); // in case of a storm between two polls
    // The offset of 1 ns keeps the reads apart from timers, which tend to fire at round times.
    loop.after(1, () -> poll(loop, seconds, lastEvent, lastReads));
  }

  private static void poll(EventLoop loop, int secondsLeft, long lastEvent, Runnable lastReads) {
    if (secondsLeft == 0 || loop.events() >= lastEvent) {
      lastReads.run();
    } else {
      loop.after(
          TimeUnit.SECONDS.toNanos(1), () -> poll(loop, secondsLeft - 1, lastEvent, lastReads));
    }
  }
}
