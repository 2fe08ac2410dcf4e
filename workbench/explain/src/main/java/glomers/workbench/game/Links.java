package glomers.workbench.game;

import glomers.workbench.finding.SourceLocation;
import glomers.workbench.game.Position.Arrow;
import glomers.workbench.game.Position.Detail;
import glomers.workbench.game.Position.InFlight;
import glomers.workbench.game.Position.Mark;
import glomers.workbench.game.Position.Row;
import glomers.workbench.game.Timeline.Event;
import glomers.workbench.message.Packet;
import glomers.workbench.text.Printable;
import glomers.workbench.trace.Descriptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The links between the nodes, which hold each message until the player decides. Not thread-safe.
 */
final class Links {
  private static final int MAX_FIELD_CHARS = 60;

  private final Timeline timeline;
  private final Set<Message> flight = new LinkedHashSet<>(); // the oldest first
  private final Set<Message> looped = new LinkedHashSet<>(); // those from a node to itself
  private final Set<Set<String>> cuts = new LinkedHashSet<>();
  private final Set<Message> drawn = new LinkedHashSet<>(); // those that may get an arrow
  // Each request, by its sender and its id, for the description of its reply.
  private final Map<List<Object>, Request> requests = new LinkedHashMap<>();
  // How many messages contained each value, and how many of them were lost, by value and receiver.
  final Map<List<String>, Integer> tries = new LinkedHashMap<>();
  final Map<List<String>, Integer> losses = new LinkedHashMap<>();
  private long sent;

  private record Request(String text, List<String> values) {}

  /** A message between nodes. */
  static final class Message {
    final Packet packet;
    final long number; // counts the game's messages between nodes
    private final SourceLocation line;
    private final Event sent;
    private List<String> values = List.of(); // known if it is counted or examined
    private Event ended; // null while it is in flight
    private boolean isLost;

    private Message(Packet packet, long number, SourceLocation line, Event sent) {
      this.packet = packet;
      this.number = number;
      this.line = line;
      this.sent = sent;
    }
  }

  Links(Timeline timeline) {
    this.timeline = timeline;
  }

  /** Takes a message that a node sends in the timeline's current event. */
  void send(Packet packet, SourceLocation line) {
    Message message = new Message(packet, ++sent, line, timeline.current());
    boolean isLooped = packet.src().equals(packet.dest());
    boolean isCut = !isLooped && isCut(packet.src(), packet.dest());
    if (timeline.isDescribed() || timeline.isExamining()) {
      message.values = Clients.valuesIn(packet);
      message.values.forEach(it -> tries.merge(List.of(it, packet.dest()), 1, Integer::sum));
    }
    if (timeline.isExamining()) {
      drawn.add(message);
      message.values.forEach(it -> message.sent.sentValues.add(List.of(it, packet.dest())));
      String content = content(packet);
      packet
          .msgId()
          .ifPresent(
              id -> requests.put(List.of(packet.src(), id), new Request(content, message.values)));
      String what = (packet.isReply() ? "replies " : "sends ") + content;
      if (isCut) {
        timeline.add(
            Detail.Kind.LOSS, what + " to " + packet.dest() + ", but the link is cut", line);
      } else {
        timeline.addSend(
            what, Descriptions.isAbbreviated(packet, MAX_FIELD_CHARS), packet.dest(), line);
      }
    }
    message.sent.undelivered++;
    if (isCut) {
      end(message, true);
    } else {
      flight.add(message);
    }
    if (isLooped) {
      looped.add(message);
    }
  }

  /** Begins the event in which a message arrives. The caller hands it to the node. */
  void arrive(Message message) {
    Packet packet = message.packet;
    Event event = timeline.begin(Row.Kind.ARRIVAL, "", packet.dest());
    if (timeline.isExamining()) {
      String what = content(packet) + " from " + packet.src() + answered(packet);
      event.title = packet.dest() + " receives " + what;
      event.cause = message.sent;
      event.origin = message.sent.number;
      event.peer = packet.src();
      event.carried = carried(message);
    }
    message.sent.undelivered--;
    end(message, false);
  }

  void drop(Message message) {
    if (timeline.isExamining()) {
      timeline.begin(Row.Kind.DROP, "You drop " + describe(message.packet));
    }
    end(message, true);
  }

  void cut(String node, String peer) {
    cuts.add(Set.of(node, peer));
    timeline.begin(Row.Kind.CUT, "You cut the link between " + node + " and " + peer, node, peer);
    Predicate<Message> isOnLink = it -> it.packet.isOn(node, peer) || it.packet.isOn(peer, node);
    for (Message message : flight.stream().filter(isOnLink).toList()) {
      if (timeline.isExamining()) {
        timeline.add(Detail.Kind.LOSS, "loses " + describe(message.packet));
      }
      end(message, true);
    }
  }

  void heal(String node, String peer) {
    cuts.remove(Set.of(node, peer));
    timeline.begin(Row.Kind.HEAL, "You heal the link between " + node + " and " + peer, node, peer);
  }

  void healAll() {
    cuts.clear();
  }

  boolean isCut(String node, String peer) {
    return !cuts.isEmpty() && cuts.contains(Set.of(node, peer));
  }

  private void end(Message message, boolean isLost) {
    flight.remove(message);
    looped.remove(message);
    message.ended = timeline.current();
    message.isLost = isLost;
    Packet packet = message.packet;
    if (isLost) {
      message.values.forEach(it -> losses.merge(List.of(it, packet.dest()), 1, Integer::sum));
    }
    if (timeline.isExamining()) {
      drawn.add(message);
      if (isLost) {
        message.ended.marks.add(Mark.LOSS);
        List<String> values = carried(message);
        for (String value : values.isEmpty() ? List.of("") : values) {
          message.ended.lostValues.add(List.of(value, packet.src()));
          message.ended.lostValues.add(List.of(value, packet.dest()));
        }
      }
    }
  }

  /** Returns the values in a message, and in the request that it answers. */
  private List<String> carried(Message message) {
    Stream<String> asked = requestOf(message.packet).stream().flatMap(it -> it.values.stream());
    return Stream.concat(message.values.stream(), asked).distinct().toList();
  }

  /** Returns how many messages the nodes have sent to nodes. */
  long sent() {
    return sent;
  }

  int size() {
    return flight.size();
  }

  List<Message> inFlight() {
    return new ArrayList<>(flight);
  }

  /** Returns the messages in flight from a node to itself. */
  List<Message> looped() {
    return new ArrayList<>(looped);
  }

  /** Returns the message that a move names. */
  Optional<Message> find(Move move) {
    return flight.stream()
        .filter(it -> it.packet.isOn(move.node(), move.peer()))
        .skip(move.position() - 1L)
        .findFirst();
  }

  /** Returns a move of this kind for each of the two oldest messages of each link. */
  List<Move> oldest(Move.Kind kind) {
    List<Move> moves = new ArrayList<>();
    for (Message message : flight) {
      Move first = new Move(kind, message.packet.src(), message.packet.dest(), 1);
      Move move = moves.contains(first) ? new Move(kind, first.node(), first.peer(), 2) : first;
      if (!moves.contains(move)) {
        moves.add(move);
      }
    }
    return moves;
  }

  /** Frees the messages of the last move that get no arrow, because neither end has a row. */
  void endMove() {
    drawn.removeIf(it -> !it.sent.isShown && (it.ended == null || !it.ended.isShown));
  }

  List<InFlight> describeFlight() {
    Map<List<String>, Integer> counts = new LinkedHashMap<>();
    List<InFlight> all = new ArrayList<>();
    for (Message message : flight) {
      String src = message.packet.src();
      String dest = message.packet.dest();
      int position = counts.merge(List.of(src, dest), 1, Integer::sum);
      String name = new Move(Move.Kind.DELIVER, src, dest, position).target();
      all.add(
          new InFlight(
              name, src, dest, content(message.packet) + answered(message.packet), message.line));
    }
    return all;
  }

  List<Arrow> arrows() {
    return drawn.stream().map(Links::arrow).distinct().toList();
  }

  private static Arrow arrow(Message message) {
    Packet packet = message.packet;
    int ended = message.ended == null ? -1 : message.ended.row;
    return new Arrow(
        packet.src(),
        packet.dest(),
        message.sent.row,
        ended,
        message.isLost,
        packet.isReply(),
        message.values);
  }

  private String describe(Packet packet) {
    return content(packet) + " from " + packet.src() + " to " + packet.dest() + answered(packet);
  }

  static String content(Packet packet) {
    return Printable.text(Descriptions.message(packet, MAX_FIELD_CHARS), 2 * MAX_FIELD_CHARS);
  }

  /** Names the request that a reply answers, because a reply itself rarely contains the value. */
  private String answered(Packet packet) {
    return requestOf(packet).map(it -> " (the reply to " + it.text + ")").orElse("");
  }

  private Optional<Request> requestOf(Packet reply) {
    return Optional.ofNullable(requests.get(List.of(reply.dest(), reply.inReplyTo().orElse(-1))));
  }
}
