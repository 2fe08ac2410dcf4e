package glomers.workbench.run.storm;

import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessages;

/**
 * Consecutive requests of a large burst, which tell a storm from nodes that catch up. Catching up
 * multiplies messages for a few rounds at most: a node asks for values, gets them, and relays them.
 * A storm keeps multiplying them, and usually repeats them, too. Not thread-safe.
 */
final class BurstSample {
  private static final int SIZE = SentMessages.MAX_PER_RUN;
  private static final double MIN_REPEATED = 0.8;
  private static final int MIN_ROUNDS = 4;
  private static final int MIN_ROUNDS_IF_REPEATED = 3;

  private final SentMessages messages = new SentMessages(SIZE);
  private int sent;
  private int repeated;
  private int delivered;

  void sent(Packet packet, long now) {
    if (!packet.isReply()) {
      sent++;
      repeated += messages.sent(packet, now).count() > 1 ? 1 : 0;
    }
  }

  void delivered(Packet packet) {
    delivered += packet.isReply() ? 0 : 1;
  }

  boolean isComplete() {
    return sent == SIZE;
  }

  /** Whether requests still multiply, after more rounds of growth than catching up explains. */
  boolean isStorm(TrafficGrowth growth) {
    int rounds = repeated > MIN_REPEATED * sent ? MIN_ROUNDS_IF_REPEATED : MIN_ROUNDS;
    return sent > TrafficGrowth.FACTOR * delivered && growth.rounds() >= rounds;
  }
}
