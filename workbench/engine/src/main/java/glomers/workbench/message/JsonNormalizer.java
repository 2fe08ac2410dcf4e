package glomers.workbench.message;

import glomers.workbench.text.DeepJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reserialises JSON as Maelstrom does for every message between nodes: whitespace and unnecessary
 * escapes are removed, and a duplicate key keeps its last value. Most bodies need no change, so the
 * bytes are scanned first to avoid parsing them. Thread-safe.
 */
final class JsonNormalizer {
  /** The maximum number of keys for which Maelstrom preserves an object's key order. */
  private static final int MAX_KEYS_IN_ORDER = 8;

  private static final JsonMapper JSON =
      JsonMapper.builder(
              DeepJson.factory().enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS).build())
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private JsonNormalizer() {}

  /**
   * Returns the normalised form of a message body.
   *
   * @param json a valid JSON object
   * @param mayRepeatKeys whether the object may contain duplicate keys
   * @return the normalised bytes; {@code json} itself if the scan shows that it needs no change
   */
  static byte[] body(byte[] json, boolean mayRepeatKeys) {
    int whitespace = mayRepeatKeys ? -1 : countWhitespace(json);
    if (whitespace == 0) {
      return json;
    }
    return whitespace > 0 ? stripWhitespace(json, whitespace) : write(read(json), true);
  }

  /**
   * Extracts the first JSON value from a malformed line, parsing as leniently as Maelstrom: invalid
   * UTF-8 becomes U+FFFD, and strings may contain control characters. Returns empty if the line
   * still cannot be parsed.
   */
  static Optional<byte[]> firstValue(byte[] line) {
    try {
      return Optional.of(write(read(line), false));
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns a copy of compact JSON without the runs of digits between two commas, even in strings.
   */
  static byte[] withShortLists(byte[] json) {
    byte[] kept = new byte[json.length];
    int length = 0;
    int comma = -1; // its index in the copy, as long as only digits follow it
    for (byte c : json) {
      if (c == ',') {
        length = comma < 0 ? length : comma;
        comma = length;
      } else if (c < '0' || c > '9') {
        comma = -1;
      }
      kept[length++] = c;
    }
    return Arrays.copyOf(kept, length);
  }

  private static Object read(byte[] json) {
    return JSON.readValue(new String(json, StandardCharsets.UTF_8), Object.class);
  }

  private static byte[] write(Object value, boolean isBody) {
    return JSON.writeValueAsString(ordered(value, isBody)).getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Returns a deep copy of {@code value} with all keys in Maelstrom's order. It uses loops, because
   * streams would need too much stack for a thousand levels of nesting.
   */
  private static Object ordered(Object value, boolean isBody) {
    if (value instanceof List<?> list) {
      List<Object> elements = new ArrayList<>(list.size());
      for (Object element : list) {
        elements.add(ordered(element, false));
      }
      return elements;
    }
    if (!(value instanceof Map<?, ?> map)) {
      return value;
    }
    Map<String, Object> ordered = new LinkedHashMap<>();
    List<String> keys = map.keySet().stream().map(String::valueOf).toList();
    for (String key : HashOrder.of(keys, isBody)) {
      ordered.put(key, ordered(map.get(key), false));
    }
    return ordered;
  }

  /**
   * Counts the whitespace bytes outside strings. Returns -1 if the JSON needs a full parse, for
   * example because it contains escapes or floating-point numbers.
   */
  private static int countWhitespace(byte[] json) {
    int whitespace = 0;
    int depth = 0;
    int keys = 0;
    int totalNestedKeys = 0;
    boolean inString = false;
    byte last = 0;
    for (byte c : json) {
      if (c == '"') {
        inString = !inString;
      } else if ((c < ' ' && c != '\t' && c != '\n' && c != '\r') || c == '\\') {
        return -1;
      } else if (!inString) {
        switch (c) {
          case ' ', '\t', '\n', '\r' -> whitespace++;
          case '{', '[' -> depth++;
          case '}', ']' -> depth--;
          case ':' -> {
            keys += depth == 1 ? 1 : 0;
            totalNestedKeys += depth == 1 ? 0 : 1;
          }
          case '.', 'E' -> {
            return -1;
          }
          case 'e' -> {
            if (last >= '0' && last <= '9') {
              return -1;
            }
          }
          case '0' -> {
            if (last == '-') {
              return -1;
            }
          }
          default -> {}
        }
      }
      last = c;
    }
    return Math.max(keys, totalNestedKeys) > MAX_KEYS_IN_ORDER ? -1 : whitespace;
  }

  private static byte[] stripWhitespace(byte[] json, int whitespace) {
    byte[] compact = new byte[json.length - whitespace];
    int length = 0;
    boolean inString = false;
    for (byte c : json) {
      inString ^= c == '"';
      if (inString || c > ' ') {
        compact[length++] = c;
      }
    }
    return compact;
  }
}
