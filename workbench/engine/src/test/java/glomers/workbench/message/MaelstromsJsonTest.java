package glomers.workbench.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages are read and written anew as in Maelstrom. */
class MaelstromsJsonTest {
  private static final String HEAD = "{\"src\":\"n0\",\"dest\":\"n1\",\"body\":";

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      delimiter = '|',
      textBlock =
          """
          {"value": 7, "type":"gossip"}       | {"value":7,"type":"gossip"}
          { "a" : [ 1 , "b  c" ] ,\t"d":{ } }  | {"a":[1,"b  c"],"d":{}}
          {"x":1e3,"y":2.50,"z":-0}           | {"x":1000.0,"y":2.5,"z":0}
          {"x":"\\u00e9\\/"}                  | {"x":"é/"}
          {"x":"a\\"b\\\\","y":"\\t\\u0001"}    | {"x":"a\\"b\\\\","y":"\\t\\u0001"}
          {"x":1,"y":2,"x":3}                 | {"x":3,"y":2}
          {"x":{"z":1,"y":[true,null,false]}} | {"x":{"z":1,"y":[true,null,false]}}
          {"x":18446744073709551616}          | {"x":18446744073709551616}
          """)
  void a_body_between_nodes_is_written_anew(String body, String anew) throws Exception {
    assertThat(new String(parse(HEAD + body + "}").json(), StandardCharsets.UTF_8)).isEqualTo(anew);
    assertThat(parse(HEAD + body + "}").oddLine()).isEmpty();
  }

  /** The order is that of the real results.edn. */
  @Test
  void more_than_eight_keys_are_in_the_order_of_a_hash_map() throws Exception {
    List<String> ordered =
        List.of(
            "worst-stale",
            "duplicated-count",
            "valid?",
            "lost-count",
            "lost",
            "stable-count",
            "stale-count",
            "stale",
            "never-read-count",
            "stable-latencies",
            "attempt-count",
            "lost-latencies",
            "never-read",
            "duplicated");
    String sorted = String.join("\":1,\"", ordered.stream().sorted().toList());
    String anew = String.join("\":1,\"", ordered);
    assertThat(new String(parse(HEAD + "{\"" + sorted + "\":1}}").json(), StandardCharsets.UTF_8))
        .isEqualTo("{\"" + anew + "\":1}");
  }

  @Test
  void a_client_gets_an_answer_as_it_was_written() throws Exception {
    String body = "{\"type\": \"read_ok\", \"in_reply_to\": 1}";
    assertThat(parse("{\"src\":\"n0\",\"dest\":\"c1\",\"body\":" + body + "}").json())
        .isEqualTo(body.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      delimiter = '|',
      textBlock =
          """
          {"log":"new\t7"}}     | {"log":"new\\t7"} | Illegal unquoted character
          {"by":"Jos\u00e9"}}   | {"by":"Jos\ufffd"} | not valid UTF-8
          {"type":"x"}}{"a":1} | {"type":"x"}      | A second value
          {"type":"x"}} hello  | {"type":"x"}      | Unrecognized token 'hello'
          null}                | {}                | it has no body
          [ ]}                 | {}                | its body is an empty string or list instead of an object
          ""}                  | {}                | its body is an empty string or list instead of an object
          """)
  void a_line_that_maelstrom_takes_is_taken(String rest, String body, String problem)
      throws Exception {
    Packet packet = Packet.parse((HEAD + rest).getBytes(StandardCharsets.ISO_8859_1));
    assertThat(new String(packet.json(), StandardCharsets.UTF_8)).isEqualTo(body);
    assertThat(packet.oddLine().orElseThrow()).contains(problem);
    assertThat(parse("{\"src\":\"n0\",\"dest\":\"n1\"}").json()).isEqualTo(new byte[] {'{', '}'});
  }

  @ParameterizedTest
  @ValueSource(strings = {"[1]", "\"a\"", "1", "false"})
  void another_body_that_is_no_object_is_refused(String body) {
    assertThatThrownBy(() -> parse(HEAD + body + "}"))
        .hasMessage("body must be an object" + (body.startsWith("\"") ? ", but is a string" : ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " "}) // a blank has the message written anew
  void a_message_may_be_nested_a_thousand_levels_deep(String blank) throws Exception {
    String deep = "{\"a\":" + "[".repeat(998) + "]".repeat(998) + "}";
    assertThat(parse(HEAD + blank + deep.replace("{", "{" + blank) + "}").json())
        .isEqualTo(deep.getBytes(StandardCharsets.UTF_8));
    assertThat(parse(HEAD + deep.replace("\"a\"", "\"\\u0061\"") + "}").json())
        .isEqualTo(deep.getBytes(StandardCharsets.UTF_8));
    String objects = "{\"a\":".repeat(998) + "1.50" + "}".repeat(998);
    assertThat(parse(HEAD + objects + "}").json())
        .isEqualTo(objects.replace("1.50", "1.5").getBytes(StandardCharsets.UTF_8));
    assertThatThrownBy(() -> parse(HEAD + "{\"b\":" + deep + "}}"))
        .hasMessageContaining("nesting depth (1001) exceeds");
  }

  @Test
  void in_a_request_of_a_client_msg_id_comes_last() {
    Packet request = Packet.of(Message.request("c1", "n0", 2, new Body.Broadcast(7)));
    assertThat(new String(request.line(12), StandardCharsets.UTF_8))
        .isEqualTo(
            "{\"id\":12,\"src\":\"c1\",\"dest\":\"n0\","
                + "\"body\":{\"type\":\"broadcast\",\"message\":7,\"msg_id\":2}}");
  }

  private static Packet parse(String line) throws Exception {
    return Packet.parse(line.getBytes(StandardCharsets.UTF_8));
  }
}
