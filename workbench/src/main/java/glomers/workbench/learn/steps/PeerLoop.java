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
 * Finds a node that sends one message several times to the same peer at once, and to no other. That
 * is what a loop over the peers does if each turn hands over the variable of the loop, and not its
 * value: when the message is sent, the variable has the last peer. Confined to the event-loop
 * thread.
 */
final class PeerLoop implements Journal {
  /** Who sends again later has not heard of an arrival. */
  private static final long AT_ONCE_NANOS = TimeUnit.MILLISECONDS.toNanos(30);

  private static final int MOST_KEPT = 1000;

  private final SentMessages messages = new SentMessages(MOST_KEPT);
  private final Map<SentMessage, String> atOnce = new LinkedHashMap<>();

  @Override
  public void add(Entry entry) {}

  @Override
  public void sent(long id, Packet packet, long now) {
    if (NodeNames.isClient(packet.src()) || NodeNames.isClient(packet.dest()) || packet.isReply()) {
      return;
    }
    SentMessage sent = messages.sent(packet, now);
    if (sent.count() > 1 && now - sent.first() <= AT_ONCE_NANOS) {
      atOnce.put(
          sent,
          "%s sent %s %d times at once to %s, and never to another node. Perhaps a loop over the peers uses its variable only later, when the variable holds the last peer"
              .formatted(packet.src(), packet.bodyText(), sent.count(), packet.dest()));
    }
  }

  /** What was sent, as a sentence without a full stop; empty if no node does that. */
  Optional<String> words() {
    return atOnce.keySet().stream().filter(this::hasOneReceiver).findFirst().map(atOnce::get);
  }

  private boolean hasOneReceiver(SentMessage sent) {
    return messages
        .all()
        .filter(other -> other.body() == sent.body())
        .allMatch(other -> other == sent || !other.link().src().equals(sent.link().src()));
  }
}
