package glomers.workbench.message;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonParser.NumberType;
import tools.jackson.core.JsonToken;

/**
 * Reads the integers in the body of a message between nodes that may be values, whatever the design
 * of the program.
 *
 * <p>A number has a path: the fields that lead to it, such as {@code .messages[]}. The elements of
 * an array share a path. The elements of a nested array have their index in the path, as in {@code
 * .log[][0]}, since such arrays often are tuples. A field name that is a node's name or a number is
 * {@code *} in the path.
 *
 * <p>Not thread-safe.
 *
 * @param parser the parser of the message
 * @param nodes the names of the nodes
 */
public record BodyNumbers(JsonParser parser, Set<String> nodes, Visitor visitor) {
  /** Names of fields that are assumed not to hold values; in lower case, without - and _. */
  private static final Set<String> NO_VALUES =
      Set.of(
          "msgid",
          "inreplyto",
          "requestid",
          "reqid",
          "rpcid",
          "callid",
          "code",
          "round",
          "seq",
          "seqno",
          "seqnum",
          "sequence",
          "count",
          "counter",
          "size",
          "length",
          "len",
          "total",
          "version",
          "term",
          "epoch",
          "generation",
          "ttl",
          "hop",
          "hops",
          "depth",
          "attempt",
          "attempts",
          "retry",
          "retries",
          "time",
          "timestamp",
          "ts",
          "clock",
          "timeout",
          "offset",
          "checksum",
          "hash");

  /** From this index on, the elements of a nested array share a path. */
  private static final int TUPLE_PLACES = 8;

  /**
   * Maximum length of a text that is parsed as an integer. Every integer of this length fits a
   * long.
   */
  private static final int LONGEST_NUMBER = 18;

  /** Receives the integers. */
  @FunctionalInterface
  public interface Visitor {
    /**
     * Called for each integer.
     *
     * @param path where in the body it is, such as {@code .messages[]}
     */
    void number(String path, long number);
  }

  /**
   * Reads a field of the body.
   *
   * @param token the first token of its value, which is the parser's current one
   */
  public void read(String field, JsonToken token) {
    field("", field, token);
  }

  private void field(String path, String field, JsonToken token) {
    if (holdsNoValues(field)) {
      parser.skipChildren();
      return;
    }
    Optional<Long> number = number(field);
    number.ifPresent(value -> visitor.number(path + ".{}", value));
    boolean common = number.isPresent() || nodes.contains(field);
    value(path + "." + (common ? "*" : field), token);
  }

  private void value(String path, JsonToken token) {
    switch (token) {
      case VALUE_NUMBER_INT -> {
        if (parser.getNumberType() != NumberType.BIG_INTEGER) {
          visitor.number(path, parser.getLongValue());
        }
      }
      case VALUE_STRING ->
          number(parser.getString()).ifPresent(value -> visitor.number(path + "\"", value));
      case START_OBJECT -> {
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
          String field = parser.currentName();
          field(path, field, parser.nextToken());
        }
      }
      case START_ARRAY -> array(path);
      default -> {}
    }
  }

  private void array(String path) {
    boolean inner = path.endsWith("]");
    String shared = path + "[]";
    int place = 0;
    for (JsonToken token = parser.nextToken();
        token != JsonToken.END_ARRAY;
        token = parser.nextToken()) {
      value(inner && place < TUPLE_PLACES ? path + "[" + place + "]" : shared, token);
      place++;
    }
  }

  private static boolean holdsNoValues(String field) {
    return NO_VALUES.contains(field)
        || NO_VALUES.contains(field.toLowerCase(Locale.ROOT).replace("_", "").replace("-", ""));
  }

  private static Optional<Long> number(String text) {
    int begin = text.startsWith("-") ? 1 : 0;
    boolean isNumber = begin < text.length() && text.length() - begin <= LONGEST_NUMBER;
    for (int i = begin; isNumber && i < text.length(); i++) {
      isNumber = text.charAt(i) >= '0' && text.charAt(i) <= '9';
    }
    return isNumber ? Optional.of(Long.parseLong(text)) : Optional.empty();
  }
}
