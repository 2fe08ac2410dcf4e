package glomers.common.protocol;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.async.ByteArrayFeeder;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads lines of JSON, one object per line. It feeds them all to one parser, because creating a
 * parser costs about as much as reading a line. Not thread-safe.
 */
final class ObjectReader {
  private final JsonFactory json;
  private JsonParser parser;
  private byte[] line;
  private long lineOffset; // the parser counts from its first line
  private int bodyDepth;

  ObjectReader(JsonFactory json) {
    this.json = json;
    this.parser = newParser();
  }

  /**
   * The fields of a line's object, as Java values: maps, lists, strings, booleans, null and longs.
   * Any other number stays {@link JsonText.Raw}. So does a list or object that follows the type in
   * a program's own message, because only the program's record says what it should become. Of two
   * converted fields with the same name, the last one counts.
   *
   * @param bodyDepth 1 if the line is a body, 2 if it is a message, and 0 to convert everything
   */
  Map<String, Object> read(byte[] line, int bodyDepth) throws MalformedMessageException {
    JsonSyntax.requireUtf8(line);
    this.line = line;
    lineOffset = parser.currentLocation().getByteOffset();
    this.bodyDepth = bodyDepth;
    try {
      ByteArrayFeeder feeder = (ByteArrayFeeder) parser.nonBlockingInputFeeder();
      feeder.feedInput(line, 0, lengthWithoutSpace(line));
      if (parser.nextToken() == JsonToken.START_OBJECT) {
        Map<String, Object> fields = object();
        if (parser.streamReadContext().inRoot() && feeder.needMoreInput()) {
          return fields; // a whole object, and nothing after it
        }
      }
    } catch (JacksonException e) {
      // This parser counts positions from the first line, so another one finds the place.
    }
    parser = newParser(); // the old one may wait for the rest of the line
    throw new MalformedMessageException("not a JSON object" + syntaxError(line));
  }

  /** Says where a line is not valid JSON, and why. Empty if the line is another JSON value. */
  private String syntaxError(byte[] line) {
    try (JsonParser whole =
        json.createParser(
            ObjectReadContext.empty(),
            new String(line, StandardCharsets.UTF_8).replace('\r', ' '))) {
      whole.nextToken();
      whole.skipChildren();
      return whole.nextToken() == null ? "" : JsonSyntax.secondValue(whole.currentTokenLocation());
    } catch (JacksonException e) {
      return JsonSyntax.describe(e);
    }
  }

  private JsonParser newParser() {
    return json.createNonBlockingByteArrayParser(ObjectReadContext.empty());
  }

  private Map<String, Object> object() {
    Map<String, Object> object = new LinkedHashMap<>();
    boolean isBody = parser.streamReadContext().getNestingDepth() == bodyDepth;
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = parser.currentName();
      JsonToken token = parser.nextToken();
      Object type = isBody && token.isStructStart() ? object.get("type") : null;
      boolean isOwn = type instanceof String && !BodyFormat.WITH_FIELDS.contains(type);
      object.put(name, isOwn ? raw() : value(token));
    }
    return object;
  }

  /** Skips the list or object that has just begun, and returns its text. */
  private JsonText.Raw raw() {
    long before = parser.currentLocation().getByteOffset() - 1;
    int length = (int) (parser.skipChildren().currentLocation().getByteOffset() - before);
    // A line that does not begin with ASCII has a byte order mark, which the parser does not count.
    int byteOrderMark = line[0] < 0 ? 3 : 0;
    int begin = (int) (before - lineOffset) + byteOrderMark;
    return new JsonText.Raw(new String(line, begin, length, StandardCharsets.UTF_8));
  }

  private List<Object> array() {
    List<Object> array = new ArrayList<>();
    for (JsonToken token = parser.nextToken();
        token != JsonToken.END_ARRAY;
        token = parser.nextToken()) {
      array.add(value(token));
    }
    return array;
  }

  private Object value(JsonToken token) {
    return switch (token) {
      case START_OBJECT -> object();
      case START_ARRAY -> array();
      case VALUE_STRING -> parser.getString();
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> null;
      case NOT_AVAILABLE ->
          throw new UnexpectedEndOfInputException(parser, token, "the line ends too early");
      default ->
          switch (parser.getNumberType()) {
            case INT, LONG -> parser.getLongValue();
            default -> new JsonText.Raw(parser.getString());
          };
    };
  }

  private static int lengthWithoutSpace(byte[] line) {
    int length = line.length;
    while (length > 0 && " \t\r".indexOf(line[length - 1]) >= 0) {
      length--;
    }
    return length;
  }
}
