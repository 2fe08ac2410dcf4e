package glomers.workbench.correct;

import glomers.workbench.lines.LineProcess;
import glomers.workbench.lines.LineProgram;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A correct solution of 3c that writes its messages as the usual libraries do. A node tells its
 * neighbours a new value without a {@code msg_id}, and a library's reply to that is of no use to
 * anybody. Besides, it sends each value to each peer until the peer acknowledges it. Each node of a
 * cluster uses another library.
 */
public final class LibraryNode implements LineProgram {
  /** The libraries, by their languages. */
  public enum Library {
    /** An empty list is null. Replies always have a number as {@code in_reply_to}, 0 if need be. */
    GO,
    /** Every message has a {@code msg_id}, the first 0; a missing one is -1 in the reply. */
    JAVA,
    /**
     * What is undefined is left out, and so the reply has nothing but its type. Ids of its own are
     * text.
     */
    JAVASCRIPT,
    /** What is missing is null; ids may have 64 bits without a sign. */
    RUST,
    /**
     * A message is a changed copy of one that came, and so it has Maelstrom's {@code id}, and keys
     * that belong to the request.
     */
    PYTHON,
    /** What is missing is nil, and there are keys of the library's own. */
    ELIXIR
  }

  private static final long RETRY_MILLIS = 500;
  private static final JsonMapper JSON = new JsonMapper();

  private final Library first;
  private final List<Long> values = new ArrayList<>();
  // By the msg_id of the request that is not acknowledged.
  private final Map<Long, Map<String, Object>> unacknowledged = new TreeMap<>();
  private Library library;
  private Environment environment;
  private String id = "";
  private List<String> peers = List.of();
  private List<String> neighbours; // null until the topology comes
  private long nextId;
  private long lastId; // of the last message that came

  /**
   * @param first the library of n0; the next node has the next one
   */
  public LibraryNode(Library first) {
    this.first = first;
  }

  public static void main(String[] args) throws IOException {
    LineProcess.run(new LibraryNode(Library.GO));
  }

  @Override
  public void receive(String line, Environment nodeEnvironment) {
    environment = nodeEnvironment;
    JsonNode message = JSON.readTree(line);
    String src = message.path("src").asString();
    JsonNode body = message.path("body");
    lastId = message.path("id").asLong();
    if (number(src) < 0) { // as a library does that keeps names as numbers
      throw new IllegalArgumentException(src);
    }
    switch (body.path("type").asString()) {
      case "init" -> init(src, body);
      case "topology" -> {
        if (neighbours != null) {
          throw new IllegalStateException("topology came twice");
        }
        neighbours = strings(body.path("topology").path(id));
        reply(src, body, Map.of());
      }
      case "broadcast" -> {
        add(body.path("message").asLong(), src);
        reply(src, body, Map.of());
      }
      case "read" -> {
        Map<String, Object> messages = new TreeMap<>();
        messages.put("messages", library == Library.GO && values.isEmpty() ? null : values);
        reply(src, body, messages);
      }
      case "broadcast_ok" -> {
        unacknowledged.remove(body.path("in_reply_to").asLong(-1));
        if (library == Library.ELIXIR && body.path("msg_id").isNumber()) {
          reply(src, body, Map.of()); // to a reply
        }
      }
      default -> {}
    }
  }

  private void init(String src, JsonNode body) {
    id = body.path("node_id").asString();
    List<Library> all = List.of(Library.values());
    library = all.get((all.indexOf(first) + number(id)) % all.size());
    nextId = library == Library.JAVA ? 0 : 1;
    peers = strings(body.path("node_ids")).stream().filter(node -> !node.equals(id)).toList();
    reply(src, body, Map.of());
    environment.later(RETRY_MILLIS, this::retry);
  }

  private void add(long value, String src) {
    if (values.contains(value)) {
      return;
    }
    values.add(value);
    for (String neighbour : neighbours) {
      if (!neighbour.equals(src)) {
        send(neighbour, request(value));
      }
    }
    for (String peer : peers) {
      if (!peer.equals(src)) {
        Map<String, Object> request = request(value);
        request.put("msg_id", library == Library.JAVASCRIPT ? "" + nextId : (Object) nextId);
        request.put("dest", peer);
        unacknowledged.put(nextId++, request);
      }
    }
  }

  private Map<String, Object> request(long value) {
    Map<String, Object> body = new LinkedHashMap<>(Map.of("type", "broadcast", "message", value));
    switch (library) {
      case JAVA -> body.put("msg_id", 1_000_000 + nextId++);
      case RUST, ELIXIR -> {
        body.put("msg_id", null);
        body.put("in_reply_to", null);
      }
      default -> {}
    }
    return body;
  }

  private void retry() {
    for (Map<String, Object> request : unacknowledged.values()) {
      Map<String, Object> body = new LinkedHashMap<>(request);
      send((String) body.remove("dest"), body);
    }
    environment.later(RETRY_MILLIS, this::retry);
  }

  private void reply(String dest, JsonNode request, Map<String, Object> fields) {
    boolean toNode = peers.contains(dest);
    Map<String, Object> body = new LinkedHashMap<>();
    if (toNode && library == Library.PYTHON) {
      request.properties().forEach(field -> body.put(field.getKey(), field.getValue()));
    }
    if (toNode && library == Library.ELIXIR) {
      body.put("meta", Map.of("node", id, "values", values.size()));
    }
    body.put("type", request.path("type").asString() + "_ok");
    body.putAll(fields);
    JsonNode msgId = request.path("msg_id");
    if (msgId.isNumber() || msgId.isString()) {
      body.put("in_reply_to", msgId);
    } else if (library != Library.JAVASCRIPT) {
      Integer missing = library == Library.GO ? Integer.valueOf(0) : null;
      body.put("in_reply_to", library == Library.JAVA ? Integer.valueOf(-1) : missing);
    }
    if (library == Library.JAVA) {
      body.put("msg_id", 1_000_000 + nextId++);
    } else if (library == Library.RUST) {
      body.put("msg_id", BigInteger.ONE.shiftLeft(64).subtract(BigInteger.valueOf(nextId++)));
    }
    send(dest, body);
  }

  private void send(String dest, Map<String, Object> body) {
    Map<String, Object> message = new TreeMap<>(Map.of("src", id, "dest", dest, "body", body));
    if (library == Library.PYTHON) {
      message.put("id", lastId);
    }
    environment.write(JSON.writeValueAsString(message) + "\n");
  }

  private static int number(String node) {
    return Integer.parseInt(node.substring(1));
  }

  private static List<String> strings(JsonNode list) {
    return list.valueStream().map(JsonNode::asString).toList();
  }
}
