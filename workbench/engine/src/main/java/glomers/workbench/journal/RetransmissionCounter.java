package glomers.workbench.journal;

import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import glomers.workbench.message.SentMessages;
import glomers.workbench.scenario.NodeNames;

/**
 * Counts retransmissions between nodes. A retransmission is a message, but not a reply, with the
 * same sender, receiver and body as an earlier one; ids are ignored.
 *
 * <p>It remembers a bounded number of different messages. Further ones are not counted. Confined to
 * the event-loop thread.
 */
public final class RetransmissionCounter implements Journal {
  /** How many different messages are remembered. */
  private static final int MAX_KEPT = 1_000_000;

  private final SentMessages messages; // their times are the network's ids, which grow with time
  private final TrafficSeries traffic = new TrafficSeries();
  private long count;

  public RetransmissionCounter() {
    this(MAX_KEPT);
  }

  RetransmissionCounter(int maxKept) {
    messages = new SentMessages(maxKept);
  }

  /**
   * The counts. Immutable.
   *
   * @param retries retransmissions
   * @param complete whether the count is exact; if there were too many different messages to
   *     remember, it is a lower bound
   */
  public record Counts(long retries, boolean complete) {}

  /** The counts so far. */
  public Counts counts() {
    return new Counts(count, messages.isComplete());
  }

  /** How many messages of each kind were sent in each interval of time. */
  public TrafficSeries traffic() {
    return traffic;
  }

  @Override
  public void begin(long now) {
    traffic.begin(now);
  }

  @Override
  public void sent(long id, Packet packet, long now) {
    if (NodeNames.isClient(packet.src()) || NodeNames.isClient(packet.dest())) {
      traffic.count(TrafficSeries.Kind.CLIENT, now);
    } else if (packet.isReply()) {
      traffic.count(TrafficSeries.Kind.REPLY, now);
    } else if (NodeNames.isService(packet.dest())) { // to ask it again is right
      traffic.count(TrafficSeries.Kind.FIRST, now);
    } else {
      SentMessage sent = messages.sent(packet, id);
      boolean isFirst = sent.count() == 1;
      traffic.count(isFirst ? TrafficSeries.Kind.FIRST : TrafficSeries.Kind.RETRY, now);
      count += isFirst ? 0 : 1;
    }
  }

  @Override
  public void add(Entry entry) {
    if (entry.lostBy().isPresent()) {
      traffic.count(TrafficSeries.Kind.LOST, entry.arrived());
    }
  }
}
