package glomers.workbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Message;
import glomers.common.testing.TestNode;
import glomers.workbench.concurrent.NeedsThreads;
import glomers.workbench.concurrent.Snippets;
import glomers.workbench.program.LoadedProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsThreads
class SimulatedTestNodeTest {
  @TempDir private Path directory;
  private ClassLoader ofTest;

  @Test
  void a_thread_retries_in_virtual_time_until_the_test_answers() throws Exception {
    TestNode node =
        start(
            """
            go(() -> { while (node.rpc("n1", new Broadcast(7), BroadcastOk.class, Duration.ofSeconds(1))
                .handle((_, error) -> error != null).toCompletableFuture().join()) Thread.sleep(500); });
            """);

    node.request("c1", new Broadcast(7));
    assertThat(node.takeSent()).extracting(Message::dest).containsExactly("c1", "n1");
    node.advance(Duration.ofMillis(1499));
    assertThat(node.takeSent()).isEmpty();
    node.advance(Duration.ofMillis(1));
    node.answer(node.takeSent().getFirst(), new BroadcastOk());
    node.advance(Duration.ofHours(1));
    assertThat(node.takeSent()).isEmpty();
  }

  @Test
  void a_record_of_the_program_has_the_class_that_the_test_knows() throws Exception {
    TestNode node = start("go(() -> node.send(\"n1\", new Batch(List.of(7L))));");

    node.request("c1", new Broadcast(7));

    assertThat(node.takeSent().getLast().body())
        .isInstanceOf(ofTest.loadClass("Mine$Batch"))
        .hasToString("Batch[values=[7]]");
  }

  @Test
  void what_ends_a_simulation_fails_this_and_each_later_call() throws Exception {
    TestNode node =
        start(
            "node.rpc(\"n1\", new Read(), ReadOk.class, Duration.ofDays(1)).toCompletableFuture().get();");

    assertThatThrownBy(() -> node.ask("c1", new Broadcast(7)))
        .hasMessageContaining("blocking call at Mine.java:8");
    assertThatThrownBy(() -> node.ask("c2", new Read())).hasMessageContaining("blocking call");
  }

  private TestNode start(String inBroadcast) throws Exception {
    String batch = "record Batch(List<Long> values) implements glomers.common.protocol.Body {}";
    LoadedProgram program = Snippets.inHandler(directory, inBroadcast, batch);
    ofTest = Snippets.unchanged(program.compiled());
    return SimulatedTestNode.start(program, ofTest, "n0", List.of("n0", "n1"), List.of());
  }
}
