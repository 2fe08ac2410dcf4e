package glomers.workbench.run.storm;

import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import glomers.workbench.message.SentMessages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Detects endless retransmission, whose cost grows with the number of values, as opposed to traffic
 * that is meant to continue. The criterion: on one link, two different messages of one type are
 * sent in turn, at least three times each, and long after they were first sent, when any
 * acknowledgement has arrived. Steady gossip, heartbeats and periodic anti-entropy do not meet it:
 * their links repeat a single message or, if it contains a counter, never repeat one. Confined to
 * the event-loop thread.
 */
public final class Retransmissions {
  private static final int TURNS = 3;

  /** The maximum number of different messages, and of ids, that are kept. */
  private static final int MAX_KEPT = 100_000;

  /** Stands in for a fingerprint if different bodies had the same id. */
  private static final long SEVERAL_BODIES = 0;

  private final long longNanos;
  private final SentMessages messages = new SentMessages(MAX_KEPT);
  private final Map<Kind, List<Attempt>> recurring = new LinkedHashMap<>(); // at most two of each
  private final Map<String, List<Attempt>> followed = new LinkedHashMap<>(); // by sender
  // The fingerprint of the body that had each id.
  private final Map<Id, Long> bodies = new LinkedHashMap<>();
  private final Map<SentMessages.Link, Long> heard = new LinkedHashMap<>(); // by the way back
  private final Map<SentMessages.Link, Long> silence = new LinkedHashMap<>();

  /**
   * @param longNanos how long after its first transmission a message is sent without need, in
   *     nanoseconds
   */
  public Retransmissions(long longNanos) {
    this.longNanos = longNanos;
  }

  /**
   * Messages that a node sends another one again and again. This class finds two. Immutable.
   *
   * @param response sentences about what came back after the first message, each preceded by ". "
   */
  public record Pair(List<Packet> messages, String response) {}

  /**
   * Records a message between nodes. All faults have ended.
   *
   * @param now in nanoseconds
   */
  public void sent(Packet packet, long now) {
    notifyAttempts(packet, attempt -> attempt.sent(packet, now));
    if (packet.isReply()) {
      return;
    }
    SentMessage sent = messages.sent(packet, now);
    Id id = new Id(sent.link(), packet.anyMsgId());
    if (bodies.size() < MAX_KEPT || bodies.containsKey(id)) {
      bodies.merge(id, sent.body(), (old, body) -> old.equals(body) ? old : SEVERAL_BODIES);
    }
    long since = heard.getOrDefault(sent.link(), sent.first());
    silence.merge(sent.link(), now - since, Long::sum);
    if (sent.turns() >= TURNS && now - sent.first() >= longNanos) {
      Kind kind = new Kind(sent.link(), packet.type());
      List<Attempt> found = recurring.computeIfAbsent(kind, first -> new ArrayList<>());
      if (found.size() < 2 && found.stream().noneMatch(one -> one.message == sent)) {
        found.add(new Attempt(packet, sent));
        if (found.size() == 1) {
          followed.computeIfAbsent(packet.src(), first -> new ArrayList<>()).add(found.get(0));
        }
      }
    }
  }

  /**
   * Records a message between nodes when it arrives.
   *
   * @param now in nanoseconds
   */
  public void arrived(Packet packet, long now) {
    notifyAttempts(packet, attempt -> attempt.arrived(packet, now));
    if (!packet.isReply()) {
      heard.put(messages.link(/* src= */ packet.dest(), /* dest= */ packet.src()), now);
    }
  }

  /** Notifies the followed attempts of a message's sender and receiver. */
  private void notifyAttempts(Packet packet, Consumer<Attempt> notification) {
    followed.getOrDefault(packet.src(), List.of()).forEach(notification);
    followed.getOrDefault(packet.dest(), List.of()).forEach(notification);
  }

  /**
   * Two of them on one link; empty if there are none. Their sender waits before it sends; one that
   * only acknowledges does not.
   */
  public Optional<Pair> found() {
    return recurring.keySet().stream()
        .filter(kind -> recurring.get(kind).size() == 2)
        .max(Comparator.comparing(Kind::mayBeRetry).thenComparing(kind -> silence.get(kind.link)))
        .map(kind -> pair(recurring.get(kind).get(0), recurring.get(kind).get(1)));
  }

  private Pair pair(Attempt first, Attempt second) {
    Id id = new Id(first.message.link(), first.packet.anyMsgId());
    boolean hasOwnId = bodies.getOrDefault(id, SEVERAL_BODIES) == first.message.body();
    return new Pair(List.of(first.packet, second.packet), first.describe(hasOwnId));
  }

  private record Kind(SentMessages.Link link, String type) {
    /** A timer may delay acknowledgements, so their type says more than their timing. */
    boolean mayBeRetry() {
      return !RepeatedBody.ACKNOWLEDGEMENT.matcher(type).matches();
    }
  }

  private record Id(SentMessages.Link link, Object msgId) {}
}
