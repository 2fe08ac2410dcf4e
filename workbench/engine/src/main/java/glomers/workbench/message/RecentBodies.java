package glomers.workbench.message;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import glomers.common.protocol.Unbound;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Remembers what the network has made of small messages, apart from their ids. A search sends the
 * same few bodies millions of times, and parsing them would take most of its time. Thread-safe.
 */
final class RecentBodies {
  /** The size of the largest fields that are worth remembering. */
  static final int MAX_BYTES = 200;

  private static final MessageCodec CODEC = new MessageCodec();

  /** Needs no lock, because its entries are immutable, and a lost one is only parsed again. */
  private static final Parsed[] RECENT = new Parsed[1 << 12];

  private RecentBodies() {}

  /**
   * A message whose ids are 0, as it was written and as it arrives.
   *
   * @param body empty unless encoding it gives the very bytes that arrive
   * @param size the length of these bytes
   */
  record Parsed(Message written, Envelope.Header header, Optional<Body> body, int size) {
    Envelope.Header headerOf(Message like) {
      return new Envelope.Header(
          header.src(),
          header.dest(),
          header.type(),
          like.msgId(),
          like.inReplyTo(),
          header.hasMessages(),
          header.oddities());
    }

    int sizeOf(Message like) {
      return size + furtherDigits(like.msgId()) + furtherDigits(like.inReplyTo());
    }

    private static int furtherDigits(OptionalLong id) {
      return Long.toString(id.orElse(0)).length() - 1;
    }
  }

  /** Returns a message that differs from this one only in its ids. Its body must be unbound. */
  static Parsed like(Message message) {
    Message key =
        new Message(
            message.src(),
            message.dest(),
            zeroed(message.msgId()),
            zeroed(message.inReplyTo()),
            message.body());
    int slot = key.hashCode() & (RECENT.length - 1);
    Parsed known = RECENT[slot];
    if (known == null || !known.written.equals(key)) {
      known = parse(key);
      RECENT[slot] = known;
    }
    return known;
  }

  private static OptionalLong zeroed(OptionalLong id) {
    return id.isPresent() ? OptionalLong.of(0) : id;
  }

  private static Parsed parse(Message written) {
    Packet packet = Packet.parseWritten(CODEC.encode(written));
    Body body = packet.body();
    boolean isPlain =
        body instanceof Unbound
            && Arrays.equals(packet.json(), CODEC.encodeBody(written.withBody(body)));
    return new Parsed(
        written, packet.header(), Optional.of(body).filter(any -> isPlain), packet.bytes());
  }
}
