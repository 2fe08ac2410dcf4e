package glomers.common.protocol;

import java.util.List;
import java.util.Map;

/**
 * Writes the values that {@link ObjectReader} reads. It does without Jackson, because creating a
 * generator for each message would slow a new node down by a tenth. Thread-safe.
 */
final class JsonText {
  private static final String ESCAPED = "\"\\\b\f\n\r\t";
  private static final String ESCAPES = "\"\\bfnrt";

  /** A number that is not a {@code long}, as it was written. */
  record OtherNumber(String text) {}

  private JsonText() {}

  /** Returns a value as JSON. */
  static String of(Object value) {
    return append(value, new StringBuilder()).toString();
  }

  /** Appends a comma and a field to an unfinished object. The name must need no escapes. */
  static void appendField(String name, Object value, StringBuilder json) {
    append(value, json.append(",\"").append(name).append("\":"));
  }

  private static StringBuilder append(Object value, StringBuilder json) {
    String separator = "";
    if (value instanceof Long number) {
      return json.append(number.longValue());
    } else if (value instanceof String string) {
      return quote(string, json);
    } else if (value instanceof List<?> array) {
      json.append('[');
      for (Object element : array) {
        append(element, json.append(separator));
        separator = ",";
      }
      return json.append(']');
    } else if (value instanceof Map<?, ?> object) {
      json.append('{');
      for (Map.Entry<?, ?> field : object.entrySet()) {
        append(field.getKey(), json.append(separator));
        append(field.getValue(), json.append(':'));
        separator = ",";
      }
      return json.append('}');
    }
    // Java prints an int, a boolean and null as JSON does.
    return json.append(value instanceof OtherNumber number ? number.text : value);
  }

  private static StringBuilder quote(String string, StringBuilder json) {
    json.append('"');
    int i = 0;
    while (i < string.length()) {
      int c = string.codePointAt(i);
      i += Character.charCount(c);
      if (ESCAPED.indexOf(c) >= 0) {
        json.append('\\').append(ESCAPES.charAt(ESCAPED.indexOf(c)));
      } else if (c < ' ' || Character.getType(c) == Character.SURROGATE) {
        json.append("\\u%04X".formatted(c)); // half a surrogate pair has no UTF-8
      } else {
        json.appendCodePoint(c);
      }
    }
    return json.append('"');
  }
}
