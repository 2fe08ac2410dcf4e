package glomers.workbench.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
          {"src":"n0","dest":"n1","body":{"\u00ff":1}}         | not valid UTF-8 at column 34
          {"\u00c3":1,"src":"n0","dest":"n1","body":{}}        | not valid UTF-8 at column 3
          """)
  void of_a_line_that_a_node_does_not_get_as_it_was_sent_the_reason_is_kept(
      String line, String reason) throws Exception {
    assertThat(Packet.parse(line.getBytes(ISO_8859_1)).oddLine()).hasValue(reason);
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
