package glomers.workbench.message;

import glomers.common.protocol.Body;
import glomers.common.protocol.MalformedMessageException;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import glomers.common.protocol.RecordMapper;
import glomers.common.protocol.Unbound;
import glomers.workbench.finding.Storm.Route;
import glomers.workbench.text.Printable;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;

/**
 * A message on the network: a parsed envelope, and a body whose bytes are kept. As in Maelstrom, a
 * body may be any JSON object, and what a node sends another is written anew. Clients check the
 * replies that they receive. The class is long because the network, the clients and the monitors
 * each need another view of a message.
 *
 * <p>Immutable, except that the body is encoded or decoded lazily. So it is not thread-safe: only
 * one thread at a time may use it.
 */
public final class Packet {
  private static final MessageCodec CODEC = new MessageCodec();

  /** How much of a name (in characters) and of a body (in bytes) is quoted. */
  private static final int MAX_QUOTED_NAME = 40;

  private static final int MAX_QUOTED_BODY = 240;

  /** What a shortened copy costs, as the number of bytes that could be parsed in the same time. */
  private static final int COPY_OVERHEAD = 200;

  private final Envelope.Header header;
  private final boolean madeHere;
  private byte[] json; // the encoded body; null until first used
  private Message message; // the decoded message; null until first used
  private Optional<List<?>> shown = Optional.empty(); // the values, if it answers a read
  private int size; // of the encoded body, if that is known without encoding it
  private boolean fingerprinted;
  private long fingerprint;

  private Packet(Envelope.Header header, byte[] json, Message message) {
    this.header = header;
    this.json = json;
    this.message = message;
    this.madeHere = message != null;
  }

  /**
   * A packet for a message object. If its body is a record of the program's own, it is encoded as a
   * process would write it.
   *
   * @throws IllegalArgumentException if that record can't be encoded
   */
  public static Packet of(Message message) {
    if (!(message.body() instanceof Body.Predefined)) {
      return ofOwn(message);
    }
    Envelope.Header header =
        new Envelope.Header(
            message.src(),
            message.dest(),
            MessageCodec.typeOf(message.body()),
            message.msgId(),
            message.inReplyTo(),
            message.body() instanceof Body.ReadOk,
            Envelope.Oddities.NONE);
    return new Packet(header, null, message);
  }

  /**
   * Encodes a program's own record. Most of a large message is lists of numbers, which are slow to
   * parse and which the network never changes. So a copy with shortened lists is parsed instead.
   */
  private static Packet ofOwn(Message message) {
    byte[] fields = RecordMapper.write(message.body());
    Message whole = withFields(message, fields);
    byte[] shortened = JsonNormalizer.withShortLists(fields);
    if (fields.length > 2 * shortened.length + COPY_OVERHEAD) {
      Message sample = withFields(message, shortened);
      Packet parsed = parseWritten(CODEC.encode(sample));
      // If the network and the receiver's codec leave the copy as it is, they leave the whole, too.
      if (parsed.message().equals(sample) && Arrays.equals(parsed.json, CODEC.encodeBody(sample))) {
        return new Packet(parsed.header, CODEC.encodeBody(whole), whole);
      }
    }
    return fields.length > RecentBodies.MAX_BYTES
        ? parseWritten(CODEC.encode(whole))
        : ofSmall(whole);
  }

  /** Makes the packet for a small message without parsing it, if a like one was parsed lately. */
  private static Packet ofSmall(Message whole) {
    RecentBodies.Parsed like = RecentBodies.like(whole);
    if (like.body().isEmpty()) {
      return parseWritten(CODEC.encode(whole));
    }
    Packet packet = new Packet(like.headerOf(whole), null, null);
    // As from a parser, each message has names of its own, which differ if compared by ==.
    String src = new String(whole.src());
    String dest = new String(whole.dest());
    packet.message = new Message(src, dest, whole.msgId(), whole.inReplyTo(), like.body().get());
    packet.size = like.sizeOf(whole);
    return packet;
  }

  private static Message withFields(Message message, byte[] fields) {
    String type = MessageCodec.typeOf(message.body());
    return message.withBody(new Unbound(type, new String(fields, StandardCharsets.UTF_8)));
  }

  /**
   * A packet with any body: a tree of JSON, or a map.
   *
   * @param src the address of its sender, from another packet
   * @param dest that of its receiver, likewise
   */
  public static Packet of(String src, String dest, Object body) {
    return parseWritten(AnyValues.line(src, dest, body));
  }

  static Packet parseWritten(byte[] line) {
    try {
      return parse(line);
    } catch (MalformedMessageException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /**
   * Parses a line that a program wrote, as Maelstrom does.
   *
   * @throws MalformedMessageException if it is not a message; the exception's message says why
   */
  public static Packet parse(byte[] line) throws MalformedMessageException {
    Envelope envelope = Envelope.parse(line);
    return new Packet(envelope.header(), envelope.body(), null);
  }

  Envelope.Header header() {
    return header;
  }

  public String src() {
    return header.src();
  }

  public String dest() {
    return header.dest();
  }

  /** Returns the same message with {@code sender} as its {@code src}. */
  public Packet from(String sender) {
    return src().equals(sender) ? this : of(sender, dest(), tree());
  }

  public Route route() {
    return new Route(src(), dest(), type());
  }

  /** Whether it travels on the link from {@code src} to {@code dest}. */
  public boolean isOn(String src, String dest) {
    return src().equals(src) && dest().equals(dest);
  }

  /** The type of the body, known to this project or not; an empty string if it has none. */
  public String type() {
    return header.type();
  }

  /** The sender's {@code msg_id}, if it is a whole number. */
  public OptionalLong msgId() {
    return header.msgId();
  }

  /** A key for its {@code msg_id}, which between nodes need not be a number. */
  public Object anyMsgId() {
    return hasOddMsgId() ? tree().get("msg_id") : msgId();
  }

  /** Whether it has a {@code msg_id} of any form. */
  public boolean hasMsgId() {
    return msgId().isPresent() || hasOddMsgId();
  }

  /** Whether its {@code in_reply_to} is the request's {@code msg_id}, in whatever form. */
  public boolean isReplyTo(Packet request) {
    Object id = oddInReplyTo().isPresent() ? tree().get("in_reply_to") : inReplyTo();
    return isReply() && id.equals(request.anyMsgId());
  }

  /** The {@code in_reply_to}, if it is a whole number. */
  public OptionalLong inReplyTo() {
    return header.inReplyTo();
  }

  /** Whether it has an {@code in_reply_to} of any form. */
  public boolean isReply() {
    return inReplyTo().isPresent() || header.oddities().inReplyTo() != null;
  }

  /** What its {@code in_reply_to} is, such as {@code a string}, if it is not a whole number. */
  public Optional<String> oddInReplyTo() {
    return Optional.ofNullable(header.oddities().inReplyTo());
  }

  /** Why the line is no plain message, if Maelstrom takes it all the same. */
  public Optional<String> oddLine() {
    return Optional.ofNullable(header.oddities().line());
  }

  /** The first key of the envelope that the protocol does not define. */
  public Optional<String> furtherKey() {
    return Optional.ofNullable(header.oddities().envelopeKey());
  }

  /** The first key of the body other than {@code type}, {@code messages} and the ids. */
  public Optional<String> bodyKey() {
    return Optional.ofNullable(header.oddities().bodyKey());
  }

  /** Whether it has a {@code msg_id} that is not a whole number. */
  public boolean hasOddMsgId() {
    return header.oddities().msgId();
  }

  /** Whether its body has {@code messages}. */
  public boolean hasMessages() {
    return header.hasMessages();
  }

  /** The decoded body. */
  public Body body() {
    return message().body();
  }

  /** The whole numbers in a reply to {@code read}; empty if this is not one. */
  public Optional<LongList> shown() {
    return values().map(LongList::of);
  }

  /**
   * The values in a reply to {@code read}; empty if this is not one. As in Maelstrom, they can be
   * anything, and null is an empty list. Whole numbers are longs.
   */
  public Optional<List<?>> values() {
    if (shown.isEmpty() && type().equals("read_ok") && hasMessages()) {
      shown =
          body() instanceof Body.ReadOk read
              ? Optional.of(LongList.of(read.messages()))
              : AnyValues.messages(json);
    }
    return shown;
  }

  /** The decoded message. */
  public Message message() {
    if (message == null) {
      message = decoded();
    }
    return message;
  }

  /** The message, decoded anew: its body shares no object with another one. */
  public Message decoded() {
    return new Message(src(), dest(), msgId(), inReplyTo(), CODEC.decodeBody(json()));
  }

  /** The body, including its ids, as JSON in UTF-8. */
  public byte[] json() {
    if (json == null) {
      json = CODEC.encodeBody(message());
    }
    return json;
  }

  /** The body as a tree. It is parsed for each call: for bodies that can't be decoded otherwise. */
  public JsonNode tree() {
    return AnyValues.tree(json());
  }

  /** The {@link #tree} without the fields of the protocol. */
  public JsonNode payload() {
    return tree().asObject().without(List.of("type", "msg_id", "in_reply_to"));
  }

  /**
   * A hash of the body without its ids. Equal bodies have equal hashes, and others almost never do.
   * Hashes are comparable only within one test.
   */
  public long fingerprint() {
    if (!fingerprinted) {
      fingerprinted = true;
      fingerprint =
          madeHere && message.body() instanceof Body.Broadcast broadcast
              ? BodyFingerprint.ofBroadcast(broadcast.message())
              : BodyFingerprint.of(json());
    }
    return fingerprint;
  }

  /** The length of the encoded body, in bytes. */
  public int bytes() {
    return json().length;
  }

  /** The same, but without keeping the encoding, which would count as {@link #heldBytes}. */
  public int measureBytes() {
    return (json == null ? CODEC.encodeBody(message) : json).length;
  }

  /**
   * The memory that the encoded body takes, in bytes; 0 if the body is predefined, and has not been
   * encoded yet.
   */
  public int heldBytes() {
    return json == null ? size : json.length;
  }

  /** The line, without a newline, that delivers this message to a process. */
  public byte[] line(long id) {
    byte[] head =
        ("{\"id\":" + id + ",\"src\":\"" + src() + "\",\"dest\":\"" + dest() + "\",\"body\":")
            .getBytes(StandardCharsets.UTF_8);
    byte[] line = Arrays.copyOf(head, head.length + json().length + 1);
    System.arraycopy(json, 0, line, head.length, json.length);
    line[line.length - 1] = '}';
    return line;
  }

  /** Sender, receiver and body on one line, for findings. A long body is truncated. */
  public String text() {
    return text(MAX_QUOTED_BODY);
  }

  /** The same, with a given maximum of body bytes. */
  public String text(int maxBodyBytes) {
    return Printable.text(src(), MAX_QUOTED_NAME)
        + " -> "
        + Printable.text(dest(), MAX_QUOTED_NAME)
        + " "
        + Printable.text(json(), maxBodyBytes);
  }

  /** The body as JSON; a long one is truncated. */
  public String bodyText() {
    return Printable.text(json(), MAX_QUOTED_BODY);
  }

  @Override
  public String toString() {
    return text();
  }
}
