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
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.async.ByteArrayFeeder;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/** Reads a JSON object as maps, lists, strings, booleans, longs and nulls. Thread-safe. */
final class ObjectReader {
  private static final int MAX_DIGITS = 10_000; // far more than any number that is accepted has

  private static final JsonFactory JSON =
      JsonFactory.builder()
          // A number that is too long for a long makes a malformed request, not a malformed line.
          .streamReadConstraints(
              StreamReadConstraints.builder().maxNumberLength(MAX_DIGITS).build())
          .build();

  /**
   * Each thread feeds all its lines to one parser. With a parser for each line, a new node would
   * need a quarter more processor time for its first 2,000 messages.
   */
  private static final ThreadLocal<JsonParser> PARSERS =
      ThreadLocal.withInitial(
          () -> JSON.createNonBlockingByteArrayParser(ObjectReadContext.empty()));

  private ObjectReader() {}

  /** Returns the fields of a line's object. Of two fields with the same name, the last counts. */
  static Map<String, Object> read(byte[] line) throws MalformedMessageException {
    JsonSyntax.requireUtf8(line);
    JsonParser parser = PARSERS.get();
    try {
      ByteArrayFeeder feeder = (ByteArrayFeeder) parser.nonBlockingInputFeeder();
      feeder.feedInput(line, 0, lengthWithoutSpace(line));
      if (parser.nextToken() == JsonToken.START_OBJECT) {
        Map<String, Object> fields = object(parser);
        if (parser.streamReadContext().inRoot() && feeder.needMoreInput()) {
          return fields; // a whole object, and nothing after it
        }
      }
    } catch (JacksonException e) {
      // This parser counts positions from the first line, so another one finds the place.
    }
    PARSERS.remove(); // the parser may wait for the rest of the line
    throw new MalformedMessageException("not a JSON object" + syntaxError(line));
  }

  /** Returns the fields of a body, so that an error can quote one of them. */
  static Object read(Unbound body) {
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), body.fields())) {
      return value(parser.nextToken(), parser);
    }
  }

  /** Says where a line is not valid JSON, and why. Empty if the line is another JSON value. */
  private static String syntaxError(byte[] line) {
    String text = new String(line, StandardCharsets.UTF_8).replace('\r', ' ');
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), text)) {
      parser.nextToken();
      parser.skipChildren();
      return parser.nextToken() == null
          ? ""
          : JsonSyntax.secondValue(parser.currentTokenLocation());
    } catch (JacksonException e) {
      return JsonSyntax.describe(e);
    }
  }

  private static Map<String, Object> object(JsonParser parser) {
    Map<String, Object> object = new LinkedHashMap<>();
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      object.put(parser.currentName(), value(parser.nextToken(), parser));
    }
    return object;
  }

  private static List<Object> array(JsonParser parser) {
    List<Object> array = new ArrayList<>();
    for (JsonToken it = parser.nextToken(); it != JsonToken.END_ARRAY; it = parser.nextToken()) {
      array.add(value(it, parser));
    }
    return array;
  }

  private static Object value(JsonToken token, JsonParser parser) {
    return switch (token) {
      case START_OBJECT -> object(parser);
      case START_ARRAY -> array(parser);
      case VALUE_STRING -> parser.getString();
      case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
      case VALUE_NULL -> null;
      case NOT_AVAILABLE -> throw new UnexpectedEndOfInputException(parser, token, "too short");
      default ->
          switch (parser.getNumberType()) {
            case INT, LONG -> parser.getLongValue();
            default -> new JsonText.OtherNumber(parser.getString());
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
