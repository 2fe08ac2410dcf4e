package glomers.workbench.run.storm;

import java.util.function.LongSupplier;

/**
 * Counts for how many rounds the messages in flight have kept multiplying. A round lasts until as
 * many messages were delivered as were in flight when it began. Not thread-safe.
 */
final class TrafficGrowth {
  static final double FACTOR = 1.5;

  private final LongSupplier inFlight;
  private long atRoundStart;
  private long delivered;
  private int completedRounds;

  TrafficGrowth(LongSupplier inFlight) {
    this.inFlight = inFlight;
  }

  /** Records that a message between nodes is being delivered, and so is no longer in flight. */
  void delivering() {
    // Dropped messages are never delivered, so an empty network also ends a round.
    if (++delivered > atRoundStart || inFlight.getAsLong() == 0) {
      completedRounds = hasGrown() ? completedRounds + 1 : 0;
      atRoundStart = inFlight.getAsLong() + 1;
      delivered = 1;
    }
  }

  /** Returns the number of consecutive rounds of growth, up to and including the current one. */
  int rounds() {
    return completedRounds + (hasGrown() ? 1 : 0);
  }

  private boolean hasGrown() {
    return inFlight.getAsLong() > FACTOR * atRoundStart;
  }
}
