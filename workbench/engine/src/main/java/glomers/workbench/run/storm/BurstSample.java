package glomers.workbench.run.storm;

import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessages;

/**
 * Consecutive requests of a large burst, which tell a storm from nodes that catch up. Nodes that
 * catch up send many different messages, or one acknowledgement per message. In a storm that fills
 * the memory, the same few messages multiply. Not thread-safe.
 */
final class BurstSample {
  private static final int SIZE = SentMessages.MAX_PER_RUN;
  private static final double MIN_REPEATED = 0.8;
  private static final double MIN_GROWTH = 1.5;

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

  /** Whether most requests repeat one on their link, and more were sent than delivered. */
  boolean multiplies() {
    return repeated > MIN_REPEATED * sent && sent > MIN_GROWTH * delivered;
  }
}
