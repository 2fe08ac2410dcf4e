package glomers.workbench.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import glomers.common.protocol.Unbound;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PacketTest {
  /** Each character of a line stands for one byte. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          {"src":"\\ud800","dest":"n0","body":{}}              | src must be a plain name such as "n0"
          {"src":"n0","dest":"n1","body":{"a":1},"body":{}}    | it has two bodies
          {"src":"n0","dest":"n1","body":{"\u00ff":1}}         | not valid UTF-8
          {"\u00c3":1,"src":"n0","dest":"n1","body":{}}        | not valid UTF-8
          """)
  void of_a_line_that_a_node_does_not_get_as_it_was_sent_the_reason_is_kept(
      String line, String reason) throws Exception {
    assertThat(Packet.parse(line.getBytes(ISO_8859_1)).oddLine()).hasValue(reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{\"values\":[1,2]}",
        "{\"msg_id\":5}",
        "{\"messages\":[1.50,1e2]}",
        "{\"a\":1,\"b\":2,\"c\":3,\"d\":4,\"e\":5,\"f\":6,\"g\":7,\"h\":8,\"i\":9}"
      })
  void a_body_that_is_sent_again_arrives_as_if_it_were_parsed(String fields) throws Exception {
    Body body = new Unbound("tell", fields);
    for (Message sent :
        List.of(
            Message.send("n0", "n1", body),
            Message.request("n0", "n1", 7, body),
            Message.request("n0", "n1", 1234, body),
            Message.reply("n0", "n1", -56, body),
            Message.reply("n0", "c1", 7, body))) {
      Packet parsed = Packet.parse(new MessageCodec().encode(sent));
      Packet packet = Packet.of(sent);

      assertThat(packet.heldBytes()).isEqualTo(parsed.heldBytes());
      assertThat(packet.header()).isEqualTo(parsed.header());
      assertThat(packet.message()).isEqualTo(parsed.message());
      assertThat(packet.json()).isEqualTo(parsed.json());
      assertThat(packet.message().src()).isNotSameAs(Packet.of(sent).message().src());
    }
  }

  @Test
  void a_reply_with_a_number_that_java_cannot_hold_shows_no_values() throws Exception {
    String line =
        """
        {"src":"n0","dest":"c1","body":{"type":"read_ok","messages":[1,1e9999999999]}}\
        """;
    assertThat(Packet.parse(line.getBytes(ISO_8859_1)).values()).isEmpty();
  }
}
