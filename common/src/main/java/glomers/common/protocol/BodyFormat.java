package glomers.common.protocol;

import glomers.common.protocol.Body.Predefined;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;

/**
 * The fields of each predefined body in JSON: how to read them, and how to write them. A body's
 * {@code type} is its record's name: {@code BroadcastOk} is {@code broadcast_ok}.
 */
final class BodyFormat {
  /** The fields of a body that only the runtime sets. */
  private static final Set<String> RESERVED = Set.of("type", "msg_id", "in_reply_to");

  /** The predefined types that key-value stores use, too, with the field that only they have. */
  static final Map<String, String> OF_STORES = Map.of("read", "key", "read_ok", "value");

  private static final ClassValue<String> TYPES =
      new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> body) {
          return checkedType(body);
        }
      };

  private BodyFormat() {}

  /** Reads a predefined body. Any other body, such as the reply of a store, stays JSON. */
  static Body read(String type, Fields fields) throws MalformedMessageException {
    return switch (type) {
      case "init" -> new Body.Init(fields.string("node_id"), fields.strings("node_ids"));
      case "init_ok" -> new Body.InitOk();
      case "topology" -> new Body.Topology(fields.stringLists("topology"));
      case "topology_ok" -> new Body.TopologyOk();
      case "broadcast" -> new Body.Broadcast(fields.number("message"));
      case "broadcast_ok" -> new Body.BroadcastOk();
      case "read" -> new Body.Read();
      case "read_ok" ->
          fields.values().containsKey("value") && !fields.values().containsKey("messages")
              ? unbound(type, fields)
              : new Body.ReadOk(fields.numbers("messages"));
      case "error" -> new Body.Error(fields.smallNumber("code"), fields.optionalString("text"));
      default -> unbound(type, fields);
    };
  }

  private static Unbound unbound(String type, Fields fields) {
    fields.values().keySet().removeAll(RESERVED);
    return new Unbound(type, JsonText.of(fields.values()));
  }

  /** Appends the fields of a body except its {@code type} and ids, each after a comma. */
  static void write(Body body, StringBuilder json) {
    if (body instanceof Body.Init init) {
      JsonText.appendField("node_id", init.nodeId(), json);
      JsonText.appendField("node_ids", init.nodeIds(), json);
    } else if (body instanceof Body.Topology topology) {
      JsonText.appendField("topology", topology.topology(), json);
    } else if (body instanceof Body.Broadcast broadcast) {
      JsonText.appendField("message", broadcast.message(), json);
    } else if (body instanceof Body.ReadOk read) {
      JsonText.appendField("messages", read.messages(), json);
    } else if (body instanceof Body.Error error) {
      JsonText.appendField("code", error.code(), json);
      JsonText.appendField("text", error.text(), json);
    } else if (!(body instanceof Predefined)) {
      String object = new String(RecordMapper.write(body), StandardCharsets.UTF_8);
      if (object.startsWith("{") && !object.equals("{}")) { // other JSON has no fields
        json.append(',').append(object.substring(1, object.length() - 1));
      }
    }
  }

  /** The {@code type} of a body in JSON. */
  static String type(Body body) {
    return body instanceof Unbound unbound ? unbound.type() : type(body.getClass());
  }

  static String type(Class<? extends Body> body) {
    return TYPES.get(body);
  }

  private static String checkedType(Class<?> body) {
    String name = body.getSimpleName();
    String type = snakeCase(name);
    if (Predefined.class.isAssignableFrom(body) && body.isRecord()) {
      return type;
    }
    require(
        body != Unreadable.class && body != Unbound.class,
        name + " is internal and can't be a message type");
    require(body.isRecord(), name + " must be a record to be used as a message");
    require(
        Arrays.stream(body.getRecordComponents())
                .anyMatch(component -> component.getName().equals(OF_STORES.get(type)))
            || Arrays.stream(Predefined.class.getPermittedSubclasses())
                .noneMatch(known -> known.getSimpleName().equals(name)),
        name + " must be renamed: Maelstrom already defines the message type '" + type + "'");
    for (RecordComponent component : body.getRecordComponents()) {
      require(
          !RESERVED.contains(snakeCase(component.getName())),
          name + " can't use the reserved name '" + component.getName() + "' for a component");
    }
    return type;
  }

  static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }

  /** A Java name as it is in JSON: {@code nodeId} is {@code node_id}. */
  static String snakeCase(String name) {
    StringBuilder snake = new StringBuilder();
    for (char c : name.toCharArray()) {
      snake.append(Character.isUpperCase(c) && snake.length() > 0 ? "_" : "");
      snake.append(Character.toLowerCase(c));
    }
    return snake.toString();
  }
}
