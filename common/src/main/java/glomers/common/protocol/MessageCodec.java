package glomers.common.protocol;

import java.nio.charset.StandardCharsets;

/** Reads and writes messages as JSON, in Maelstrom's protocol. Thread-safe. */
public final class MessageCodec {
  /** Longest line that is read, in bytes. Longer lines are refused. */
  public static final int MAX_LINE_BYTES = 8 * 1024 * 1024;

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
    Fields envelope = new Fields("", ObjectReader.read(line));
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
    StringBuilder json = new StringBuilder("{\"src\":").append(JsonText.of(message.src()));
    JsonText.appendField("dest", message.dest(), json);
    appendBody(message, json.append(",\"body\":"));
    return json.append('}').toString().getBytes(StandardCharsets.UTF_8);
  }

  /** Reads a body without its message. What is not JSON is {@link Unreadable}. */
  public Body decodeBody(byte[] body) {
    try {
      return body(new Fields("body.", ObjectReader.read(body)));
    } catch (MalformedMessageException e) {
      return unreadable("", e);
    }
  }

  /** Writes only the body of a message, including its ids. */
  public byte[] encodeBody(Message message) {
    return appendBody(message, new StringBuilder()).toString().getBytes(StandardCharsets.UTF_8);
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
    return Fields.start(appendBody(Message.send("", "", body), new StringBuilder()).toString());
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
    MessageCodec codec = new MessageCodec();
    return read ? body : codec.decodeBody(codec.encodeBody(Message.send("", "", body)));
  }

  private static StringBuilder appendBody(Message message, StringBuilder json) {
    json.append("{\"type\":").append(JsonText.of(typeOf(message.body())));
    message.inReplyTo().ifPresent(id -> JsonText.appendField("in_reply_to", id, json));
    BodyFormat.write(message.body(), json);
    // The id is the last field, as in Maelstrom's requests.
    message.msgId().ifPresent(id -> JsonText.appendField("msg_id", id, json));
    return json.append('}');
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
