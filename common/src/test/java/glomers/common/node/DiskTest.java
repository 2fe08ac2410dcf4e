package glomers.common.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.common.protocol.Body.Init;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Message;
import glomers.common.testing.FakeEnvironment;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskTest {
  private final StringBuilder file = new StringBuilder();
  private final Environment environment = new Life(new FakeEnvironment(), file, 0);
  private final Node node = new NodeRuntime(environment).node();

  /** One life of a node whose file outlives it. */
  private record Life(FakeEnvironment fake, StringBuilder file, long lastRpc)
      implements Environment {
    @Override
    public void send(Message message) {
      fake.send(message);
    }

    @Override
    public Timer runLater(Duration delay, Runnable task) {
      return fake.runLater(delay, task);
    }

    @Override
    public long nanoTime() {
      return fake.nanoTime();
    }

    @Override
    public RandomGenerator random() {
      return fake.random();
    }

    @Override
    public void log(String text) {
      fake.log(text);
    }

    @Override
    public String stored() {
      return file.toString();
    }

    @Override
    public void store(String line) {
      file.append(line).append('\n');
    }
  }

  @Test
  void the_next_life_of_a_node_finds_the_records_and_this_one_does_not() {
    node.disk().append("7");
    node.disk().append("");
    assertThat(new NodeRuntime(environment).node().disk().records()).containsExactly("7", "");
    assertThat(node.disk().records()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"7\n8", "7\r", "\n"})
  void a_record_is_one_line(String record) {
    assertThatThrownBy(() -> node.disk().append(record))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("a disk record can't contain a line break");
  }

  @Test
  void the_ids_of_rpcs_go_on_from_those_of_the_life_before() {
    FakeEnvironment fake = new FakeEnvironment();
    NodeRuntime runtime = new NodeRuntime(new Life(fake, file, 41));
    runtime.receive(Message.request("c0", "n0", 1, new Init("n0", List.of("n0", "n1"))));
    fake.takeSent();
    runtime.node().rpc("n1", new Read(), ReadOk.class, Duration.ofSeconds(1));
    runtime.node().rpc("n1", new Read(), ReadOk.class, Duration.ofSeconds(1));
    assertThat(fake.takeSent())
        .extracting(message -> message.msgId().orElseThrow())
        .containsExactly(42L, 43L);
  }
}
