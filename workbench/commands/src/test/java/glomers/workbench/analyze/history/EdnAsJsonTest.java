package glomers.workbench.analyze.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EdnAsJsonTest {
  @Test
  void a_message_has_the_same_order_of_keys_on_every_jvm() {
    String message = "{:src \"n0\", :dest \"n1\", :id nil, :body {:value 3, :msg_id 1, :hops 2}}";
    assertThat(new String(EdnHistory.asJson(message).orElseThrow(), UTF_8))
        .isEqualTo(
            """
            {"body":{"hops":2,"msg_id":1,"value":3},"dest":"n1","id":null,"src":"n0"}\
            """);
  }
}
