package glomers.workbench.service;

import static java.util.stream.Collectors.joining;

import tools.jackson.databind.JsonNode;

/**
 * Formats JSON values as EDN, Clojure's data notation, which Maelstrom's services use in their
 * error texts. The output may differ from Maelstrom's for fractions, very large numbers and the key
 * order of large objects.
 */
final class Edn {
  private static final String ESCAPED = "\"\\\n\t\r\f\b";
  private static final String ESCAPES = "\"\\ntrfb";

  private Edn() {}

  /** Formats a value as EDN, such as {@code [1 "a" nil]}. Object entries keep their order. */
  static String of(JsonNode value) {
    StringBuilder text = new StringBuilder();
    print(value, text);
    return text.toString();
  }

  /**
   * Formats a value like {@link #of}, except that at the top level a string is unquoted, null
   * becomes the empty string, and a big integer has no {@code N} suffix.
   */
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
    int index = ESCAPED.indexOf(character);
    return index < 0 ? String.valueOf((char) character) : "\\" + ESCAPES.charAt(index);
  }
}
