package glomers.workbench.run.storm;

import glomers.workbench.finding.Storm;
import glomers.workbench.message.BodyNumbers;
import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import glomers.workbench.message.SentMessages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;

/** The links that carry one body often. Confined to the event-loop thread. */
final class RepeatedBody {
  /** A link that carries a storm's body less often than this does not belong to the storm. */
  static final long IN_LOOP = 50;

  static final Pattern ACKNOWLEDGEMENT = Pattern.compile("(?i)(.*_)?(ok|ack)");

  final String text;
  private final String type;
  final boolean isAcknowledgement;
  final boolean isOfOneValue;
  final boolean isOfList; // a list of values, which a timer may send again and again
  private final Map<SentMessages.Link, OnLink> links = new LinkedHashMap<>();
  private final Map<String, Integer> received = new LinkedHashMap<>(); // by node

  RepeatedBody(Packet packet) {
    text = packet.bodyText();
    type = packet.type();
    List<String> paths = pathsOfValues(packet);
    isOfList = paths.stream().anyMatch(path -> path.contains("[]"));
    isOfOneValue = !paths.isEmpty() && !isOfList;
    boolean hasList = packet.tree().toString().contains("\":["); // even an empty one
    // Some libraries write null for the id in requests, too.
    isAcknowledgement =
        ACKNOWLEDGEMENT.matcher(packet.type()).matches()
            || (packet.tree().has("in_reply_to") && paths.isEmpty() && !hasList);
  }

  private static List<String> pathsOfValues(Packet packet) {
    List<String> paths = new ArrayList<>();
    JsonParser body = packet.tree().traverse(ObjectReadContext.empty());
    new BodyNumbers(body, Set.of(), (path, value) -> paths.add(path)).read("", body.nextToken());
    return paths;
  }

  /** One of the links. */
  OnLink on(SentMessage sent) {
    return links.computeIfAbsent(sent.link(), link -> new OnLink(this, sent));
  }

  /** One of the links; empty if it did not carry the body often. */
  Optional<OnLink> on(SentMessages.Link link) {
    return Optional.ofNullable(links.get(link));
  }

  /** The link that carried it most often. */
  OnLink most() {
    return links.values().stream().max(Comparator.comparingInt(link -> link.sent)).orElseThrow();
  }

  /** Whether the links that carried it often contain a cycle. */
  boolean hasLoop() {
    List<OnLink> rest = new ArrayList<>(links.values());
    boolean removedDeadEnd = true;
    while (removedDeadEnd) {
      Set<String> senders = new LinkedHashSet<>();
      rest.forEach(link -> senders.add(link.src));
      removedDeadEnd = rest.removeIf(link -> !senders.contains(link.dest));
    }
    return !rest.isEmpty();
  }

  /** Records that a node got it. */
  void deliver(String node) {
    received.merge(node, 1, Integer::sum);
  }

  /** How often a node got it. */
  int received(String node) {
    return received.getOrDefault(node, 0);
  }

  /** The messages with this body on one link. */
  static final class OnLink {
    final RepeatedBody body;
    final SentMessage message;
    final String src;
    final String dest;
    int sent;
    int excused; // up to this count
    int again; // how many were sent when the one before had just been answered
    private Optional<Packet> before = Optional.empty(); // the one that was sent last
    private Optional<Packet> answer = Optional.empty(); // that the sender got last

    private OnLink(RepeatedBody body, SentMessage message) {
      this.body = body;
      this.message = message;
      src = message.link().src();
      dest = message.link().dest();
    }

    /**
     * Records that it is sent again.
     *
     * @param count how often it was sent
     * @param got what its sender got last
     */
    void sent(Packet packet, int count, Optional<Packet> got) {
      sent = count;
      if (isAnswered(got) && !got.equals(answer)) {
        answer = got;
        again++;
      }
      before = Optional.of(packet);
    }

    /** Describes the storm of these messages. */
    Storm storm(String facts, String retryAdvice, String guess) {
      Storm.Route route = new Storm.Route(src, dest, body.type);
      return new Storm(route, Optional.of(message.body()), facts, retryAdvice, guess);
    }

    private boolean isAnswered(Optional<Packet> got) {
      return before.isPresent()
          && got.isPresent()
          && got.get().src().equals(dest)
          && got.get().inReplyTo().isPresent()
          && got.get().inReplyTo().equals(before.get().msgId());
    }

    @Override
    public String toString() {
      return message.link().toString();
    }
  }
}
