package glomers.workbench.game;

import static java.nio.charset.StandardCharsets.UTF_8;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.game.Position.Detail;
import glomers.workbench.game.Position.Value;
import glomers.workbench.message.Packet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Makes the requests of a game's clients, and keeps what the nodes answer. Not thread-safe. */
final class Clients {
  /** The values that the player can give, in order. */
  static final List<Long> VALUES = List.of(101L, 102L, 103L, 104L, 105L);

  /** Matches one of the {@link #VALUES} in a body, unless it is an id. */
  private static final Pattern VALUE =
      Pattern.compile("10[1-5](?!\\d)(?<!(\\d|\"msg_id\":|\"in_reply_to\":)...)");

  private final Timeline timeline;
  private final List<Value> values = new ArrayList<>();
  private final Map<String, Message> waiting = new LinkedHashMap<>(); // by client
  private final Map<String, List<String>> reads = new LinkedHashMap<>(); // by node
  private long clients;

  Clients(Timeline timeline) {
    this.timeline = timeline;
  }

  /** Returns the request of a new client. As under Maelstrom, each client counts its ids from 1. */
  Packet request(String node, Body body) {
    Message request = Message.request("c" + ++clients, node, 1, body);
    waiting.put(request.src(), request);
    return Packet.of(request);
  }

  /** Returns the game's values that a message has among its fields, apart from its ids. */
  static List<String> valuesIn(Packet packet) {
    String body = new String(packet.json(), UTF_8);
    return VALUE.matcher(body).results().map(MatchResult::group).distinct().sorted().toList();
  }

  long nextValue() {
    return VALUES.get(values.size());
  }

  /** Returns the request to broadcast the next value. */
  Packet give(String node) {
    long value = nextValue();
    values.add(new Value(Long.toString(value), node, false));
    return request(node, new Body.Broadcast(value));
  }

  /** Takes a message that a node sends to a client. Only the first reply to a request counts. */
  void receive(Packet reply) {
    Message request = reply.inReplyTo().orElse(0) == 1 ? waiting.remove(reply.dest()) : null;
    Body asked = request == null ? null : request.body();
    if (asked instanceof Body.Broadcast given && reply.type().equals("broadcast_ok")) {
      Value value = new Value(Long.toString(given.message()), request.dest(), true);
      values.set(VALUES.indexOf(given.message()), value);
      timeline.add(
          Detail.Kind.OK, "tells the client \"ok\" for " + value.value(), timeline.caller());
    } else if (asked instanceof Body.Read && reply.values().isPresent()) {
      reads.put(request.dest(), reply.values().get().stream().map(String::valueOf).toList());
      timeline.add(Detail.Kind.ANSWER, "answers " + reads.get(request.dest()));
    } else if (asked instanceof Body.Broadcast || asked instanceof Body.Read) {
      timeline.add(Detail.Kind.EXCEPTION, "answers the client with " + reply.bodyText());
    }
  }

  /** Returns the request for a node's values, and forgets its answers to earlier reads. */
  Packet askToRead(String node) {
    reads.remove(node);
    waiting.values().removeIf(it -> it.body() instanceof Body.Read && it.dest().equals(node));
    return request(node, new Body.Read());
  }

  /** Returns the values whose broadcast has got no reply, not even an error. */
  List<Value> unanswered() {
    List<Value> unanswered = new ArrayList<>();
    for (Message request : waiting.values()) {
      if (request.body() instanceof Body.Broadcast given) {
        unanswered.add(values.get(VALUES.indexOf(given.message())));
      }
    }
    return unanswered;
  }

  /** Whether each read has got a reply, even if that is an error. */
  boolean haveAllReads() {
    return waiting.values().stream().noneMatch(request -> request.body() instanceof Body.Read);
  }

  List<Value> values() {
    return List.copyOf(values);
  }

  /** Returns the values in a node's answer to its read; empty unless it has answered properly. */
  Optional<List<String>> read(String node) {
    return Optional.ofNullable(reads.get(node));
  }
}
