package glomers.workbench.message;

import glomers.workbench.text.DeepJson;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The values that a read shows, which can be anything. Whole numbers are longs, if they fit. Values
 * that are no longs are rare, so this is simple and not fast.
 */
public final class AnyValues {
  private static final JsonMapper JSON =
      JsonMapper.builder(DeepJson.factory().build())
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .build();

  private AnyValues() {}

  /** The values in a collection of what a parser returns; a {@link LongList} if all are longs. */
  public static List<?> of(Collection<?> parsed) {
    List<?> values =
        parsed.stream()
            .map(value -> isLong(value) ? (Object) ((Number) value).longValue() : value)
            .toList();
    LongList longs = LongList.of(values);
    return longs.size() < values.size() ? values : longs;
  }

  /** Whether a parser returned a whole number that fits a {@code long}, of whatever class. */
  public static boolean isLong(Object value) {
    return value instanceof Integer
        || value instanceof Long
        || (value instanceof BigInteger big && big.bitLength() < Long.SIZE);
  }

  /** A body as a tree; an empty one if it holds a number that Java cannot. */
  static JsonNode tree(byte[] body) {
    try {
      return JSON.readTree(body);
    } catch (JacksonException e) {
      return JSON.createObjectNode();
    }
  }

  /** A message as a line without ids of its own. */
  static byte[] line(String src, String dest, Object body) {
    ObjectNode message = JSON.createObjectNode().put("src", src).put("dest", dest);
    message.putPOJO("body", body);
    return JSON.writeValueAsBytes(message);
  }

  /**
   * The list {@code messages} of a body that has this field; null is an empty list. Empty if it is
   * no list, or holds a number that Java cannot, such as {@code 1e9999999999}.
   */
  static Optional<List<?>> messages(byte[] body) {
    try {
      Object messages =
          JSON.readValue(body, new TypeReference<Map<String, Object>>() {}).get("messages");
      return messages == null
          ? Optional.of(List.of())
          : messages instanceof List<?> list ? Optional.of(of(list)) : Optional.empty();
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }
}
