package glomers.workbench.learn.steps;

import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import glomers.workbench.cluster.NodeObserver;
import glomers.workbench.journal.Journal;
import glomers.workbench.message.Packet;
import glomers.workbench.scenario.NodeNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Collects the moments of a simulation at which a crash is most likely to do harm: when nodes send
 * something new. Confined to the event-loop thread during the run.
 */
final class MessageMoments implements Journal, NodeObserver {
  /** The limit for each list of moments. Later messages are mostly idle gossip. */
  private static final int MAX_MOMENTS = 200;

  /** The limit for the unsynced sends of each {@link Kind}. */
  private static final int MAX_UNSYNCED = 2;

  private static final Pattern NUMBER = Pattern.compile("\\d+");

  /**
   * A node, and a time.
   *
   * @param nanos the time since the clients' operations began
   */
  record Moment(String node, long nanos) {
    Moment earlier(long by) {
      return new Moment(node, Math.max(0, nanos - by));
    }
  }

  /**
   * A kind of message that a node sent while it had unsynced records.
   *
   * @param mentionsRecord whether a number in the message also appears in such a record
   */
  private record Kind(Class<?> type, boolean mentionsRecord) {}

  // Each is a sender and a receiver, with a body's fingerprint or with a new request's id.
  private final Set<List<Object>> bodies = new LinkedHashSet<>();
  private final Set<List<Object>> requests = new LinkedHashSet<>();
  private final List<Moment> sends = new ArrayList<>();
  private final List<Moment> receivers = new ArrayList<>();
  private final Map<Kind, List<Moment>> unsynced = new LinkedHashMap<>();
  private long began = Long.MAX_VALUE;

  /** Returns a moment for each new message that a node sent. */
  List<Moment> sends() {
    return sends;
  }

  int countSends(Moment moment) {
    return Collections.frequency(sends, moment);
  }

  /** Returns the receiver of each new message between nodes, at the time when it was sent. */
  List<Moment> receivers() {
    return receivers;
  }

  /** Returns the first few moments at which a node sent a message before it had synced. */
  List<Moment> unsyncedSends() {
    return unsynced.values().stream().flatMap(List::stream).toList();
  }

  @Override
  public void begin(long now) {
    began = now;
  }

  @Override
  public void add(Journal.Entry entry) {
    Packet packet = entry.packet();
    if (entry.sent() >= began
        && sends.size() < MAX_MOMENTS
        && isNew(packet)
        && NodeNames.isNode(packet.src())) {
      sends.add(new Moment(packet.src(), entry.sent() - began));
      if (NodeNames.isNode(packet.dest())) {
        receivers.add(new Moment(packet.dest(), entry.sent() - began));
      }
    }
  }

  @Override
  public void sendsUnsynced(String node, long now, Message message, List<String> records) {
    Set<String> numbers = numbers(MessageCodec.text(message.body()));
    boolean mentionsRecord = !Collections.disjoint(numbers, numbers(String.join(" ", records)));
    List<Moment> moments =
        unsynced.computeIfAbsent(
            new Kind(message.body().getClass(), mentionsRecord), any -> new ArrayList<>());
    if (now >= began && moments.size() < MAX_UNSYNCED) {
      moments.add(new Moment(node, now - began));
    }
  }

  /** Whether a message is the first with its body on its link, or the reply to such a message. */
  private boolean isNew(Packet packet) {
    boolean isFirst = bodies.add(List.of(packet.src(), packet.dest(), packet.fingerprint()));
    if (isFirst && packet.hasMsgId()) {
      requests.add(List.of(packet.src(), packet.dest(), packet.msgId()));
    }
    return isFirst || requests.contains(List.of(packet.dest(), packet.src(), packet.inReplyTo()));
  }

  private static Set<String> numbers(String text) {
    return NUMBER.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
  }
}
