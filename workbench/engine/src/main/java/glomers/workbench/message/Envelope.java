package glomers.workbench.message;

import glomers.common.protocol.JsonSyntax;
import glomers.common.protocol.MalformedMessageException;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.text.DeepJson;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/**
 * The envelope of a message, and the fields of its body that the workbench needs. It is parsed in
 * one pass, without a JSON tree. Only a line that is no plain message is read a second time, as
 * leniently as Maelstrom reads it. The class is long because it reads each field by hand. Confined
 * to the thread that parses the line.
 */
final class Envelope {
  private static final int NOWHERE = -1;
  private static final byte[] NO_BODY = {'{', '}'};

  private static final JsonFactory JSON =
      DeepJson.factory().disable(TokenStreamFactory.Feature.CHARSET_DETECTION).build();

  /**
   * The maximum length of a name, in characters. It is limited because names are kept in memory.
   */
  private static final int MAX_NAME = 100;

  private final byte[] line;

  private String src;
  private String dest;
  private String type = "";
  private OptionalLong msgId = OptionalLong.empty();
  private OptionalLong inReplyTo = OptionalLong.empty();
  private boolean hasMessages;
  private int bodyStart = NOWHERE;
  private int bodyEnd;
  private String envelopeKey;
  private String bodyKey;
  private boolean oddMsgId;
  private String oddInReplyTo;
  private String oddLine;
  private long bodyKeys; // a bit for each key
  private boolean mayRepeatKeys;

  private Envelope(byte[] line) {
    this.line = line;
  }

  /**
   * Parses a line.
   *
   * @throws MalformedMessageException if it is not a message; the exception's message says why
   */
  static Envelope parse(byte[] line) throws MalformedMessageException {
    try {
      return parseStrictly(line);
    } catch (MalformedMessageException e) {
      Optional<byte[]> first = JsonNormalizer.firstValue(line);
      if (first.isPresent()) {
        try {
          Envelope envelope = parseStrictly(first.get());
          envelope.oddLine = e.getMessage();
          return envelope;
        } catch (MalformedMessageException again) {
          throw e;
        }
      }
      throw e;
    }
  }

  private static Envelope parseStrictly(byte[] line) throws MalformedMessageException {
    JsonSyntax.requireUtf8(line);
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), line)) {
      Envelope envelope = new Envelope(line);
      envelope.read(parser);
      if (parser.nextToken() != null) {
        throw new MalformedMessageException(
            "not JSON" + JsonSyntax.secondValue(parser.currentTokenLocation()));
      }
      envelope.requireAll();
      return envelope;
    } catch (JacksonException e) {
      throw new MalformedMessageException(whyNotJson(line, e));
    }
  }

  /** A line that does not begin like an object is other output, so its syntax does not matter. */
  private static String whyNotJson(byte[] line, JacksonException e) {
    String text = new String(line, StandardCharsets.UTF_8).strip();
    if (!text.startsWith("{")) {
      return "not a JSON object";
    }
    String problem = "not JSON" + JsonSyntax.describe(e);
    if (e instanceof UnexpectedEndOfInputException) {
      return problem + "; a message must be on one line";
    }
    return text.startsWith("{'") ? problem + "; in Python, use json.dumps instead of str" : problem;
  }

  private void requireAll() throws MalformedMessageException {
    required("src", src);
    required("dest", dest);
    if (bodyStart == NOWHERE && oddLine == null) {
      oddLine = "it has no body";
    }
  }

  private static void required(String field, String value) throws MalformedMessageException {
    if (value == null) {
      throw new MalformedMessageException("it has no " + field);
    }
  }

  private void read(JsonParser parser) throws MalformedMessageException {
    if (parser.nextToken() != JsonToken.START_OBJECT) {
      throw new MalformedMessageException("not a JSON object");
    }
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      String field = parser.currentName();
      JsonToken value = parser.nextToken();
      switch (field) {
        case "src" -> src = name(field, value, parser);
        case "dest" -> dest = name(field, value, parser);
        case "id" -> {
          if (value != JsonToken.VALUE_NUMBER_INT) {
            throw new MalformedMessageException("id must be a whole number if it is present");
          }
        }
        case "body" -> {
          if (value == JsonToken.VALUE_NULL) { // as if it were left out
            continue;
          }
          if (isEmpty(value, parser)) {
            oddLine = "its body is an empty string or list instead of an object";
            continue;
          }
          if (value != JsonToken.START_OBJECT) {
            String got = value == JsonToken.VALUE_STRING ? ", but is a string" : "";
            throw new MalformedMessageException("body must be an object" + got);
          }
          if (bodyStart != NOWHERE) {
            throw new MalformedMessageException("it has two bodies");
          }
          bodyStart = (int) parser.currentTokenLocation().getByteOffset();
          readBody(parser);
          bodyEnd = (int) parser.currentLocation().getByteOffset();
        }
        default -> {
          envelopeKey = envelopeKey == null ? field : envelopeKey;
          parser.skipChildren();
        }
      }
    }
  }

  /** Whether a body is an empty list or text, which Maelstrom takes for an empty object. */
  private static boolean isEmpty(JsonToken value, JsonParser parser) {
    return value == JsonToken.VALUE_STRING && parser.getString().isEmpty()
        || value == JsonToken.START_ARRAY && parser.nextToken() == JsonToken.END_ARRAY;
  }

  /** The bytes of the body. Between nodes, they are as Maelstrom writes them anew. */
  byte[] body() {
    if (bodyStart == NOWHERE) {
      return NO_BODY.clone();
    }
    byte[] body = Arrays.copyOfRange(line, bodyStart, bodyEnd);
    return NodeNames.isClient(dest) ? body : JsonNormalizer.body(body, mayRepeatKeys);
  }

  Header header() {
    Oddities oddities = new Oddities(envelopeKey, bodyKey, oddMsgId, oddInReplyTo, oddLine);
    return new Header(src, dest, type, msgId, inReplyTo, hasMessages, oddities);
  }

  private void readBody(JsonParser parser) {
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      String field = parser.currentName();
      long bit = 1L << field.hashCode(); // one of 64, by the lowest bits
      mayRepeatKeys |= (bodyKeys & bit) != 0;
      bodyKeys |= bit;
      JsonToken value = parser.nextToken();
      switch (field) {
        case "type" -> type = value == JsonToken.VALUE_STRING ? parser.getString() : "";
        case "msg_id" -> {
          msgId = id(value, parser);
          oddMsgId = value != JsonToken.VALUE_NUMBER_INT;
        }
        case "in_reply_to" -> {
          inReplyTo = id(value, parser);
          boolean isUsual = inReplyTo.isPresent() || value == JsonToken.VALUE_NULL;
          String what = value == JsonToken.VALUE_STRING ? "a string" : "not a 64-bit integer";
          oddInReplyTo = isUsual ? null : what;
        }
        default -> {
          if (field.equals("messages")) {
            hasMessages = true;
          } else if (bodyKey == null) {
            bodyKey = field;
          }
        }
      }
      parser.skipChildren();
    }
  }

  private static String name(String field, JsonToken value, JsonParser parser)
      throws MalformedMessageException {
    if (value != JsonToken.VALUE_STRING) {
      throw new MalformedMessageException(field + " must be a string");
    }
    String name = parser.getString();
    if (name.length() > MAX_NAME) {
      throw new MalformedMessageException(field + " is longer than " + MAX_NAME + " characters");
    }
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (c < ' ' || c == '"' || c == '\\' || Character.isSurrogate(c)) {
        throw new MalformedMessageException(field + " must be a plain name such as \"n0\"");
      }
    }
    return name;
  }

  /** The id, if it is a whole number that fits a {@code long}. Clients use no other ids. */
  private static OptionalLong id(JsonToken value, JsonParser parser) {
    if (value == JsonToken.VALUE_NUMBER_INT) {
      JsonParser.NumberType type = parser.getNumberType();
      if (type == JsonParser.NumberType.INT || type == JsonParser.NumberType.LONG) {
        return OptionalLong.of(parser.getLongValue());
      }
    }
    return OptionalLong.empty();
  }

  /**
   * What the workbench needs to know of a message without decoding its body. Immutable.
   *
   * @param type the type of the body; an empty string if it has none
   * @param hasMessages whether the body has {@code messages}
   */
  record Header(
      String src,
      String dest,
      String type,
      OptionalLong msgId,
      OptionalLong inReplyTo,
      boolean hasMessages,
      Oddities oddities) {}

  /**
   * The parts of a message that the protocol does not define: the first unknown key of the envelope
   * and of the body, whether there is a {@code msg_id} that is not a whole number, and what an
   * {@code in_reply_to} is that is not one, and why the line is no plain message. What is not there
   * is null. Immutable.
   */
  record Oddities(
      String envelopeKey, String bodyKey, boolean msgId, String inReplyTo, String line) {
    static final Oddities NONE = new Oddities(null, null, false, null, null);
  }
}
