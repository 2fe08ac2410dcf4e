package glomers.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.MalformedMessageException;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import glomers.common.protocol.Unreadable;
import glomers.workbench.message.Packet;
import glomers.workbench.workload.AnswerCheck;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Lines that should be messages, and their two readers: a node's codec, and the workbench's. */
final class Messages {
  /** A message of each type, as programs write them. */
  static final List<List<String>> VALID =
      Generator.tokens(
          message(
              "c0",
              "\"type\":\"init\",\"msg_id\":1,\"node_id\":\"n0\",\"node_ids\":[\"n0\",\"n1\"]"),
          message(
              "c1", "\"type\":\"topology\",\"msg_id\":2,\"topology\":{\"n0\":[\"n1\"],\"n1\":[]}"),
          message("c1", "\"type\":\"broadcast\",\"msg_id\":3,\"message\":7"),
          message("c1", "\"type\":\"read\",\"msg_id\":4"),
          message("n1", "\"type\":\"broadcast\",\"message\":8"),
          message("n1", "\"type\":\"broadcast_ok\",\"in_reply_to\":1"),
          message("n1", "\"type\":\"read_ok\",\"in_reply_to\":1,\"messages\":[1,2,3]"),
          message("n1", "\"type\":\"error\",\"in_reply_to\":1,\"code\":11,\"text\":\"later\""),
          message("n1", "\"type\":\"gossip\",\"msg_id\":5,\"log\":[[1,\"a\"],{\"n0\":2}]"));

  private static final byte[] WELL_FORMED =
      String.join("", VALID.get(2)).getBytes(StandardCharsets.UTF_8);

  /** Why the workbench refuses some lines that a node would read. Maelstrom refuses most, too. */
  private static final String[] STRICTER = {
    "byte order mark",
    "is too long", // a number of more than 1000 digits
    "longer than 100 characters", // a name
    "must be a plain name",
    "id must be a whole number",
    "two bodies",
    "must be a string", // the first of two fields with the same name
    "must be an object"
  };

  private static final List<String> REQUESTS = List.of("init", "topology", "broadcast", "read");

  private final MessageCodec codec = new MessageCodec();

  static String message(String src, String body) {
    return "{\"id\":1,\"src\":\"" + src + "\",\"dest\":\"n0\",\"body\":{" + body + "}}";
  }

  /** A line has no newline. */
  static byte[] line(Generator generator, List<List<String>> valid) {
    byte[] line = generator.bytes(valid);
    for (int i = 0; i < line.length; i++) {
      line[i] = line[i] == '\n' ? (byte) ' ' : line[i];
    }
    return line;
  }

  /** A line is a message that can be written and read again, or refused with a reason. */
  boolean areReadOrRefused(Generator generator) throws Exception {
    Optional<Message> message = read(line(generator, VALID));
    if (message.isPresent() && !(message.get().body() instanceof Unreadable)) {
      assertThat(codec.decode(codec.encode(message.get()))).isEqualTo(message.get());
    }
    assertThat(codec.decode(WELL_FORMED).src()).as("the next line").isEqualTo("c1");
    return message.isPresent();
  }

  private Optional<Message> read(byte[] line) {
    try {
      return Optional.of(codec.decode(line));
    } catch (MalformedMessageException e) {
      Property.checkReason(e.getMessage());
      return Optional.empty();
    }
  }

  /** What one reader accepts, the other accepts as the same, except for documented differences. */
  boolean areTheSameForNodeAndWorkbench(Generator generator) throws Exception {
    byte[] line = line(generator, VALID);
    Optional<String> refusal = Optional.empty();
    Packet packet = null;
    try {
      packet = Packet.parse(line);
      for (String request : REQUESTS) {
        AnswerCheck.check(request, packet); // whatever it finds
      }
    } catch (MalformedMessageException e) {
      Property.checkReason(e.getMessage());
      refusal = Optional.of(e.getMessage());
    }
    try {
      Message message = codec.decode(line);
      if (packet == null) {
        assertThat(refusal.get()).containsAnyOf(STRICTER);
      } else {
        assertThat(packet.message()).isEqualTo(message);
        if (message.body() instanceof Body.ReadOk shown) {
          assertThat(packet.values()).contains(shown.messages());
        }
        assertThat(codec.decode(packet.line(7))).isEqualTo(message);
      }
    } catch (MalformedMessageException e) {
      if (packet != null) {
        // As in Maelstrom, a line may be odd, and an id between nodes of any kind. A node of this
        // project would not read these.
        assertThat(
                packet.oddLine().isPresent()
                    || e.getMessage().matches(".*body.(msg_id|in_reply_to).*"))
            .as(e.getMessage())
            .isTrue();
      }
    }
    return packet != null;
  }
}
