package glomers.common.protocol;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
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
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonRecyclerPools;

/** Reads a JSON object as maps, lists, strings, booleans, longs and nulls. Thread-safe. */
final class ObjectReader {
  private static final int MAX_DIGITS = 10_000; // far more than any number that is accepted has
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private static final JsonFactory JSON =
      JsonFactory.builder()
          // For a short line, sharing names and buffers between parsers costs more than it saves.
          .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
          .recyclerPool(JsonRecyclerPools.nonRecyclingPool())
          // A number that is too long for a long makes a malformed request, not a malformed line.
          .streamReadConstraints(
              StreamReadConstraints.builder().maxNumberLength(MAX_DIGITS).build())
          .build();

  private ObjectReader() {}

  /** Returns the fields of a line's object. Of two fields with the same name, the last counts. */
  static Map<String, Object> read(byte[] line) throws MalformedMessageException {
    String text;
    try {
      text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(line)).toString();
    } catch (CharacterCodingException e) {
      throw new MalformedMessageException("not valid UTF-8");
    }
    try (JsonParser parser = parser(text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text)) {
      if (parser.nextToken() == JsonToken.START_OBJECT) {
        Map<String, Object> fields = object(parser);
        if (parser.nextToken() == null) {
          return fields;
        }
      }
    } catch (JacksonException e) {
      // syntaxError finds the reason, as it does for a line that holds anything but one object.
    }
    throw new MalformedMessageException("not a JSON object" + syntaxError(text));
  }

  /** Returns the fields of a body, so that an error can quote one of them. */
  static Object read(Unbound body) {
    try (JsonParser parser = parser(body.fields())) {
      return value(parser.nextToken(), parser);
    }
  }

  /** Says where a line is not valid JSON, and why. Empty if the line is another JSON value. */
  private static String syntaxError(String line) {
    try (JsonParser parser = parser(line.replace('\r', ' '))) { // a CR would restart the columns
      parser.nextToken();
      parser.skipChildren();
      return parser.nextToken() == null
          ? ""
          : JsonSyntax.secondValue(parser.currentTokenLocation());
    } catch (JacksonException e) {
      return JsonSyntax.describe(e);
    }
  }

  private static JsonParser parser(String text) {
    return JSON.createParser(ObjectReadContext.empty(), text.toCharArray());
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
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      array.add(value(parser.currentToken(), parser));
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
      default ->
          switch (parser.getNumberType()) {
            case INT, LONG -> parser.getLongValue();
            default -> new JsonText.OtherNumber(parser.getString());
          };
    };
  }
}
