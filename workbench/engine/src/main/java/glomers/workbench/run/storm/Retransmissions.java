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
import java.util.OptionalLong;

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

  /** The maximum number of different messages, and of answers, that are kept. */
  private static final int MAX_KEPT = 100_000;

  private final long longNanos;
  private final SentMessages messages = new SentMessages(MAX_KEPT);
  private final Map<Kind, List<Attempt>> recurring = new LinkedHashMap<>(); // at most two of each
  private final Map<Request, Long> answers = new LinkedHashMap<>(); // when they first came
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
   * Two messages that a node sends another one again and again. Immutable.
   *
   * @param unanswered one of them that asked for an answer and got none, if there is one
   * @param late an answer to one of them that came when it had been sent again, and that changed
   *     nothing, if there is one
   */
  public record Pair(List<Packet> messages, Optional<Packet> unanswered, Optional<Late> late) {}

  /**
   * A late answer. Immutable.
   *
   * @param nanos from the request to its answer
   */
  public record Late(Packet request, long nanos) {}

  /**
   * Records a message between nodes. All faults have ended.
   *
   * @param now in nanoseconds
   */
  public void sent(Packet packet, long now) {
    if (packet.isReply()) {
      return;
    }
    SentMessage sent = messages.sent(packet, now);
    long since = heard.getOrDefault(sent.link(), sent.first());
    silence.merge(sent.link(), now - since, Long::sum);
    if (sent.turns() >= TURNS && now - sent.first() >= longNanos) {
      Kind kind = new Kind(sent.link(), packet.type());
      List<Attempt> found = recurring.computeIfAbsent(kind, first -> new ArrayList<>());
      Optional<Attempt> same = found.stream().filter(one -> one.message == sent).findFirst();
      same.ifPresent(attempt -> attempt.again(now));
      if (same.isEmpty() && found.size() < 2) {
        found.add(new Attempt(packet, sent));
      }
    }
  }

  /**
   * Records a message between nodes when it arrives.
   *
   * @param now in nanoseconds
   */
  public void arrived(Packet packet, long now) {
    String asker = packet.dest();
    String peer = packet.src();
    if (!packet.isReply()) {
      heard.put(messages.link(asker, peer), now);
    } else if (packet.inReplyTo().isPresent() && answers.size() < MAX_KEPT) {
      answers.putIfAbsent(new Request(asker, peer, packet.inReplyTo()), now);
    }
  }

  /**
   * Two of them on one link; empty if there are none. Their sender waits before it sends; one that
   * only acknowledges does not.
   */
  public Optional<Pair> found() {
    return recurring.entrySet().stream()
        .filter(entry -> entry.getValue().size() == 2)
        .max(Comparator.comparingLong(entry -> silence.get(entry.getKey().link)))
        .map(Map.Entry::getValue)
        .map(
            pair ->
                new Pair(
                    pair.stream().map(attempt -> attempt.packet).toList(),
                    pair.stream().flatMap(attempt -> unanswered(attempt).stream()).findFirst(),
                    pair.stream().flatMap(attempt -> late(attempt).stream()).findFirst()));
  }

  private Optional<Packet> unanswered(Attempt attempt) {
    return attempt.packet.msgId().isPresent()
            && attempt.again.isPresent()
            && answers.size() < MAX_KEPT
            && !answers.containsKey(attempt.request())
        ? Optional.of(attempt.packet)
        : Optional.empty();
  }

  private Optional<Late> late(Attempt attempt) {
    return Optional.ofNullable(answers.get(attempt.request()))
        .filter(answer -> answer > attempt.again.orElse(Long.MAX_VALUE))
        .filter(answer -> answer < attempt.message.last())
        .map(answer -> new Late(attempt.packet, answer - attempt.sent));
  }

  private record Kind(SentMessages.Link link, String type) {}

  private record Request(String src, String dest, OptionalLong msgId) {}

  /** A message that recurs, when it was sent once. */
  private static final class Attempt {
    private final Packet packet;
    private final SentMessage message;
    private final long sent;
    private OptionalLong again = OptionalLong.empty();

    Attempt(Packet packet, SentMessage message) {
      this.packet = packet;
      this.message = message;
      sent = message.last();
    }

    void again(long now) {
      if (again.isEmpty() && now > sent) {
        again = OptionalLong.of(now);
      }
    }

    Request request() {
      return new Request(packet.src(), packet.dest(), packet.msgId());
    }
  }
}
