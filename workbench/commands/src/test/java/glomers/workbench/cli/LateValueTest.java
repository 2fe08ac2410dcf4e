package glomers.workbench.cli;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This program's retry arrives at the very moment of the final reads, so nothing can be shrunk. */
@Tag("slow")
@Tag("golden")
class LateValueTest {
  private static final String RETRIES_AFTER_TEN_SECONDS =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body.*;
      import java.time.Duration;
      import java.util.*;
      import java.util.concurrent.*;

      public class Mine implements NodeProgram {
        final Set<Long> values = ConcurrentHashMap.newKeySet();
        volatile List<String> neighbours;
        Node node;
        public String name() { return "mine"; }
        public void start(Node node, List<String> args) {
          this.node = node;
          node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
          node.on(Topology.class, request -> {
            neighbours = request.body().topology().get(node.id());
            node.reply(request, new TopologyOk());
          });
          node.on(Broadcast.class, request -> {
            if (values.add(request.body().message())) {
              for (String peer : neighbours) {
                if (!peer.equals(request.src())) { send(peer, request.body()); }
              }
            }
            node.reply(request, new BroadcastOk());
          });
        }
        void send(String peer, Broadcast body) {
          node.rpc(peer, body, BroadcastOk.class, Duration.ofSeconds(10))
              .whenComplete((ok, error) -> { if (error != null) { send(peer, body); } });
        }
      }
      """;

  @Test
  void a_failure_that_is_not_shrunk_is_explained(@TempDir Path directory) throws Exception {
    Path program = Files.createDirectories(directory.resolve("mine"));
    Files.writeString(program.resolve("Mine.java"), RETRIES_AFTER_TEN_SECONDS);
    CommandLineRun run = CommandLineRun.of(directory, "learn", "mine", "--once");
    assertThat(run.status()).isOne();
    assertGolden("late", run.out().replaceAll(" +\\d+\\.\\d\\d s\n", "\n"));
  }
}
