package glomers.common.protocol;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;

/** Reads and writes messages as JSON, in Maelstrom's protocol. Thread-safe. */
public final class MessageCodec {
  /** Longest line that is read, in bytes. Longer lines are refused. */
  public static final int MAX_LINE_BYTES = 8 * 1024 * 1024;

  private static final int MAX_DIGITS = 10_000; // far more than any number that is accepted has

  private static final JsonFactory JSON =
      JsonFactory.builder()
          // Nothing between two messages of one generator: LineWriter adds the newlines.
          .rootValueSeparator((String) null)
          // Messages are in UTF-8: a line is never taken for UTF-16.
          .disable(TokenStreamFactory.Feature.CHARSET_DETECTION)
          // A number that is too long for a long makes a malformed request, not a malformed line.
          .streamReadConstraints(
              StreamReadConstraints.builder().maxNumberLength(MAX_DIGITS).build())
          .build();

  private static final MessageCodec SHARED = new MessageCodec();

  private final ThreadLocal<ObjectReader> readers =
      ThreadLocal.withInitial(() -> new ObjectReader(JSON));
  private final ThreadLocal<MessageWriter> writers =
      ThreadLocal.withInitial(() -> new MessageWriter(JSON));

  /**
   * Reads one message.
   *
   * @param line one JSON object in UTF-8, without the newline
   * @return the message. A body whose type is not predefined is {@link Unbound}, and one that can't
   *     be read is {@link Unreadable}
   * @throws MalformedMessageException if this is not a message: the exception's message says why
   */
  public Message decode(byte[] line) throws MalformedMessageException {
    if (line.length > MAX_LINE_BYTES) {
      throw new MalformedMessageException("longer than " + MAX_LINE_BYTES + " bytes");
    }
    Fields envelope = new Fields("", readers.get().read(line, 2));
    Fields body = envelope.object("body");
    return new Message(
        envelope.string("src"),
        envelope.string("dest"),
        body.id("msg_id"),
        body.id("in_reply_to"),
        body(body));
  }

  /** Writes one message as JSON in UTF-8, without a newline. */
  public byte[] encode(Message message) {
    return writers.get().write(message);
  }

  /** Reads a body without its message. What is not JSON is {@link Unreadable}. */
  public Body decodeBody(byte[] body) {
    try {
      return body(new Fields("body.", readers.get().read(body, 1)));
    } catch (MalformedMessageException e) {
      return unreadable("", e);
    }
  }

  /** Writes only the body of a message, including its ids. */
  public byte[] encodeBody(Message message) {
    return writers.get().writeBody(message);
  }

  /** The {@code type} of a body in JSON. */
  public static String typeOf(Body body) {
    return BodyFormat.type(body);
  }

  /**
   * The {@code type} in JSON of the bodies of a class.
   *
   * @throws IllegalArgumentException if they cannot be messages
   */
  public static String typeOf(Class<? extends Body> body) {
    return BodyFormat.type(body);
  }

  /**
   * A body as text, for logs and errors: its JSON, cut if it is long. If the body can't be read,
   * its type and what is wrong with it.
   */
  public static String text(Body body) {
    if (body instanceof Unreadable unreadable) {
      String type = unreadable.type().isEmpty() ? "" : " of type " + unreadable.type();
      boolean unknown = unreadable.problem().code() == ErrorCode.NOT_SUPPORTED.code();
      return "a message" + type + (unknown ? "" : " (" + unreadable.problem().text() + ")");
    }
    byte[] json = SHARED.encodeBody(Message.send("", "", body));
    return Fields.start(new String(json, StandardCharsets.UTF_8));
  }

  /**
   * A body as its receiver's codec reads it. For a program's own record, this is an {@link Unbound}
   * that shares no data with the record. Any other body is returned as it is.
   *
   * @throws IllegalArgumentException if the record can't be written
   */
  public static Body unbound(Body body) {
    boolean read =
        body instanceof Body.Predefined || body instanceof Unbound || body instanceof Unreadable;
    return read ? body : SHARED.decodeBody(SHARED.encodeBody(Message.send("", "", body)));
  }

  /** Converts all fields of a body to Java values, so that an error can quote one of them. */
  static Map<String, Object> parse(Unbound body) {
    try {
      return SHARED.readers.get().read(body.fields().getBytes(StandardCharsets.UTF_8), 0);
    } catch (MalformedMessageException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static Body body(Fields fields) {
    String type = "";
    try {
      type = fields.string("type");
      return BodyFormat.read(type, fields);
    } catch (MalformedMessageException e) {
      return unreadable(type, e);
    }
  }

  private static Unreadable unreadable(String type, MalformedMessageException e) {
    return new Unreadable(type, new Body.Error(ErrorCode.MALFORMED_REQUEST, e.getMessage()));
  }
}
