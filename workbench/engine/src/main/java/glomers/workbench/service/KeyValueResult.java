package glomers.workbench.service;

import glomers.common.protocol.ErrorCode;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of a request to a key-value store: {@code read}, {@code write} or {@code cas}
 * (compare-and-set). Keys and values can be any JSON, and a missing field is treated as null. Error
 * texts match Maelstrom's, because programs compare against them. Immutable.
 *
 * @param written the new value of the key, if the request sets it
 */
record KeyValueResult(ObjectNode reply, Optional<JsonNode> written) {
  static JsonNode key(JsonNode request) {
    return field(request, "key");
  }

  /**
   * Evaluates a request against the current value of its key.
   *
   * @param current the key's value; empty if the key does not exist
   * @return the result; empty if the request is not a {@code read}, {@code write} or {@code cas}
   */
  static Optional<KeyValueResult> of(JsonNode request, Optional<JsonNode> current) {
    return of(request, current, Edn::of);
  }

  /**
   * Evaluates a request against the current value of its key.
   *
   * @param formatExpected formats the expected value for the error text of a failed {@code cas}
   */
  static Optional<KeyValueResult> of(
      JsonNode request, Optional<JsonNode> current, Function<JsonNode, String> formatExpected) {
    return Optional.ofNullable(
        switch (request.path("type").asString("")) {
          case "read" -> current.map(KeyValueResult::read).orElseGet(KeyValueResult::missing);
          case "write" -> written("write_ok", field(request, "value"));
          case "cas" -> cas(request, current, formatExpected);
          default -> null;
        });
  }

  private static KeyValueResult read(JsonNode value) {
    ObjectNode reply = reply("read_ok");
    reply.set("value", value);
    return new KeyValueResult(reply, Optional.empty());
  }

  private static KeyValueResult cas(
      JsonNode request, Optional<JsonNode> current, Function<JsonNode, String> formatExpected) {
    if (current.isEmpty()) {
      JsonNode creates = field(request, "create_if_not_exists");
      return creates.isNull() || creates.equals(JsonNodeFactory.instance.booleanNode(false))
          ? missing()
          : written("cas_ok", field(request, "to"));
    }
    JsonNode from = field(request, "from");
    return current.get().equals(from)
        ? written("cas_ok", field(request, "to"))
        : error(
            ErrorCode.PRECONDITION_FAILED,
            "current value " + Edn.of(current.get()) + " is not " + formatExpected.apply(from));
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
