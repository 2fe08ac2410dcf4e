package glomers.workbench.learn.steps;

import glomers.workbench.journal.Journal;
import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import glomers.workbench.message.SentMessages;
import glomers.workbench.scenario.NodeNames;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Detects a node that sends a burst of identical messages to one peer, and no copy to the others.
 * The likely cause is a loop over the peers whose closures all see the loop variable's last value.
 * Confined to the event-loop thread.
 */
final class PeerLoop implements Journal {
  /** The maximum duration of a burst. A message that is repeated later is considered a retry. */
  private static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(30);

  private static final int MAX_TRACKED_MESSAGES = 1000;

  private final SentMessages messages = new SentMessages(MAX_TRACKED_MESSAGES);
  private final Map<SentMessage, String> bursts = new LinkedHashMap<>();

  @Override
  public void add(Entry entry) {}

  @Override
  public void sent(long id, Packet packet, long now) {
    if (NodeNames.isClient(packet.src()) || NodeNames.isClient(packet.dest()) || packet.isReply()) {
      return;
    }
    SentMessage sent = messages.sent(packet, now);
    if (sent.count() > 1 && now - sent.first() <= BURST_NANOS) {
      bursts.put(
          sent,
          "%s sent %s copies of %s to %s at once, and none to any other node. Perhaps a closure captures a loop variable, and so sees only the last peer"
              .formatted(packet.src(), sent.count(), packet.bodyText(), packet.dest()));
    }
  }

  /** Describes the first suspicious burst, if any, without a final full stop. */
  Optional<String> description() {
    return bursts.keySet().stream().filter(this::hasOneReceiver).findFirst().map(bursts::get);
  }

  private boolean hasOneReceiver(SentMessage sent) {
    return messages
        .all()
        .filter(other -> other.body() == sent.body())
        .allMatch(other -> other == sent || !other.link().src().equals(sent.link().src()));
  }
}
