package glomers.workbench.service;

import glomers.common.protocol.ErrorCode;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of a request to a key-value store: {@code read}, {@code write} or {@code cas}, which
 * compares and sets. Keys and values can be any JSON; what is missing is null. Errors have
 * Maelstrom's texts, because programs compare them. Immutable.
 *
 * @param written the new value of the key, if the request sets it
 */
record KeyValueResult(ObjectNode reply, Optional<JsonNode> written) {
  /** The key of a request. */
  static JsonNode key(JsonNode request) {
    return field(request, "key");
  }

  /**
   * The result of a request, given the value that its key has.
   *
   * @param present the value; empty if there is no such key
   * @return empty if it is not a request to a key-value store
   */
  static Optional<KeyValueResult> of(JsonNode request, Optional<JsonNode> present) {
    return of(request, present, Edn::of);
  }

  /**
   * The same for a store with other words.
   *
   * @param expected prints the value that a {@code cas} expected, for the text of its error
   */
  static Optional<KeyValueResult> of(
      JsonNode request, Optional<JsonNode> present, Function<JsonNode, String> expected) {
    return Optional.ofNullable(
        switch (request.path("type").asString("")) {
          case "read" -> present.map(KeyValueResult::read).orElseGet(KeyValueResult::missing);
          case "write" -> written("write_ok", field(request, "value"));
          case "cas" -> cas(request, present, expected);
          default -> null;
        });
  }

  private static KeyValueResult read(JsonNode value) {
    ObjectNode reply = reply("read_ok");
    reply.set("value", value);
    return new KeyValueResult(reply, Optional.empty());
  }

  private static KeyValueResult cas(
      JsonNode request, Optional<JsonNode> present, Function<JsonNode, String> expected) {
    if (present.isEmpty()) {
      JsonNode creates = field(request, "create_if_not_exists");
      return creates.isNull() || creates.equals(JsonNodeFactory.instance.booleanNode(false))
          ? missing()
          : written("cas_ok", field(request, "to"));
    }
    JsonNode from = field(request, "from");
    return present.get().equals(from)
        ? written("cas_ok", field(request, "to"))
        : error(
            ErrorCode.PRECONDITION_FAILED,
            "current value " + Edn.of(present.get()) + " is not " + expected.apply(from));
  }

  static KeyValueResult missing() {
    return error(ErrorCode.KEY_DOES_NOT_EXIST, "key does not exist");
  }

  private static KeyValueResult written(String type, JsonNode value) {
    return new KeyValueResult(reply(type), Optional.of(value));
  }

  private static KeyValueResult error(ErrorCode code, String text) {
    return new KeyValueResult(
        reply("error").put("code", code.code()).put("text", text), Optional.empty());
  }

  private static ObjectNode reply(String type) {
    return JsonNodeFactory.instance.objectNode().put("type", type);
  }

  private static JsonNode field(JsonNode request, String name) {
    JsonNode value = request.path(name);
    return value.isMissingNode() ? JsonNodeFactory.instance.nullNode() : value;
  }
}
