package glomers.workbench.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A simulated node's large message is not parsed in full, but must arrive as if it were. */
class LargeRecordTest {
  private static final List<Long> VALUES = LongStream.range(-3, 100).boxed().toList();

  private record Gossip(List<Long> messages, Object more) implements Body {}

  /** The network reorders the keys of an object that has more than eight. */
  private record Wide(List<Long> a, int b, int c, int d, int e, int f, int g) implements Body {}

  /** A store's request, whose type the codec takes for a client's. */
  private record Read(List<Long> key) implements Body {}

  static Stream<Body> bodies() {
    Map<String, Long> manyKeys = new TreeMap<>();
    VALUES.forEach(value -> manyKeys.put("n" + value, value));
    return Stream.of(
        new Gossip(VALUES, 1),
        new Gossip(VALUES, "1,2,3,\"4\",é"),
        new Gossip(VALUES, List.of(1, 2, 1e30, 3, 4)),
        new Gossip(VALUES, List.of(List.of(1, 2, 3), 4, List.of())),
        new Gossip(VALUES, manyKeys),
        new Wide(VALUES, 1, 2, 3, 4, 5, 6),
        new Read(VALUES));
  }

  @ParameterizedTest
  @MethodSource("bodies")
  void a_large_record_arrives_as_the_same_line_from_a_process_does(Body body) throws Exception {
    Message message = Message.request("n0", "n1", 7, body);
    Packet parsed = Packet.parse(new MessageCodec().encode(message));

    Packet packet = Packet.of(message);

    assertThat(new String(packet.line(1), UTF_8)).isEqualTo(new String(parsed.line(1), UTF_8));
    assertThat(packet.message()).isEqualTo(parsed.message());
    assertThat(packet.bodyKey()).isEqualTo(parsed.bodyKey());
    assertThat(packet.hasMessages()).isEqualTo(parsed.hasMessages());
  }

  @Test
  void its_address_is_checked() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Packet.of(Message.send("n0", "\"n1\"", new Gossip(VALUES, 1))))
        .withMessageStartingWith("dest must be a plain name");
  }
}
