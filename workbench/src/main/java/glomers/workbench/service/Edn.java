package glomers.workbench.service;

import static java.util.stream.Collectors.joining;

import tools.jackson.databind.JsonNode;

/**
 * Prints JSON as the error texts of Maelstrom's services do: in EDN, Clojure's notation. Fractions,
 * huge numbers and the order of keys in a large object may differ from Maelstrom's.
 */
final class Edn {
  private static final String ESCAPED = "\"\\\n\t\r\f\b";
  private static final String ESCAPES = "\"\\ntrfb";

  private Edn() {}

  /** A value, such as {@code [1 "a" nil]}. The entries of an object keep their order. */
  static String of(JsonNode value) {
    StringBuilder text = new StringBuilder();
    print(value, text);
    return text.toString();
  }

  /** The same, except that text has no quotes, null is nothing, and no number has a suffix. */
  static String bare(JsonNode value) {
    return value.isNull()
        ? ""
        : value.isString() || value.isBigInteger() ? value.asString() : of(value);
  }

  private static void print(JsonNode value, StringBuilder text) {
    String separator = "";
    if (value.isArray()) {
      text.append('[');
      for (JsonNode element : value) {
        print(element, text.append(separator));
        separator = " ";
      }
      text.append(']');
    } else if (value.isObject()) {
      text.append('{');
      for (String name : value.propertyNames()) {
        print(value.get(name), text.append(separator).append(quoted(name)).append(' '));
        separator = ", ";
      }
      text.append('}');
    } else if (value.isString()) {
      text.append(quoted(value.asString()));
    } else {
      text.append(value.isNull() ? "nil" : value).append(value.isBigInteger() ? "N" : "");
    }
  }

  private static String quoted(String text) {
    return text.chars().mapToObj(Edn::escaped).collect(joining("", "\"", "\""));
  }

  private static String escaped(int character) {
    int place = ESCAPED.indexOf(character);
    return place < 0 ? String.valueOf((char) character) : "\\" + ESCAPES.charAt(place);
  }
}
