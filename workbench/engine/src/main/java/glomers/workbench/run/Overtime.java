package glomers.workbench.run;

import glomers.workbench.loop.EventLoop;
import java.util.concurrent.TimeUnit;

/**
 * Extra time between a simulation's recovery and its last reads, in which clients stay silent. It
 * lasts a minute, unless the nodes use up its budget of events first. Confined to the event-loop
 * thread.
 */
final class Overtime {
  /** The limit for the run before the overtime, so that a huge run is not repeated in full. */
  private static final long MAX_EVENTS_BEFORE = 1_000_000;

  private static final long MAX_EVENTS = 50_000;
  private static final int MAX_SECONDS = 60;

  private final EventLoop loop;

  Overtime(EventLoop loop) {
    this.loop = loop;
    loop.stopAfter(MAX_EVENTS_BEFORE);
  }

  /** Begins the overtime, and runs {@code lastReads} at its end. */
  void begin(Runnable lastReads) {
    long lastEvent = loop.events() + MAX_EVENTS;
    loop.stopAfter(lastEvent + MAX_EVENTS); // in case of a storm between two polls
    // The offset of 1 ns keeps the reads apart from timers, which tend to fire at round times.
    loop.after(1, () -> poll(MAX_SECONDS, lastEvent, lastReads));
  }

  private void poll(int secondsLeft, long lastEvent, Runnable lastReads) {
    if (secondsLeft == 0 || loop.events() >= lastEvent) {
      lastReads.run();
    } else {
      loop.after(TimeUnit.SECONDS.toNanos(1), () -> poll(secondsLeft - 1, lastEvent, lastReads));
    }
  }
}
