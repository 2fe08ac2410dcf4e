package glomers.workbench.values;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.workbench.run.Recordings;
import glomers.workbench.run.SampleProgram;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.file.ScenarioFile;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An explanation names the nodes that it does not describe one by one. */
class ManyNodesTest {
  @TempDir private Path directory;

  record Gossip(long value) implements Body {}

  @Test
  void those_that_got_the_value() throws Exception {
    assertThat(explanation(""))
        .contains("n2, n3, n4, n5, n6, n7 also got it, but did not show it.");
  }

  @Test
  void those_that_it_was_sent_to_in_vain() throws Exception {
    List<String> links = IntStream.range(1, 8).mapToObj(i -> "\"n0 -> n" + i + "\"").toList();
    String cut =
        "{\"fault\": \"partition\", \"from\": \"0 s\", \"to\": \"1 s\", \"cut\": %s}"
            .formatted(links);
    assertThat(explanation(cut))
        .filteredOn(it -> it.startsWith("n0 sent it"))
        .singleElement()
        .asString()
        .contains("to n1, n2, n3, n4, n5, n6, n7 at", "partition 1 stopped all 14 messages");
  }

  /** The program sends each value to each peer twice, and stores nothing. */
  private List<String> explanation(String faults) throws Exception {
    String text =
        """
        {"node-count": 8, "operations": [{"at": "0.1 s", "node": "n0", "broadcast": 100}], "faults": [%s]}
        """
            .formatted(faults);
    Scenario scenario = ScenarioFile.parse("test", text).scenario();
    var program =
        SampleProgram.stateless((node, args) -> {
          node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
          node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.of())));
          node.on(Gossip.class, request -> {});
          node.on(
              Body.Broadcast.class,
              request -> {
                node.reply(request, new Body.BroadcastOk());
                for (String peer : node.peers()) {
                  node.send(peer, new Gossip(request.body().message()));
                  node.send(peer, new Gossip(request.body().message()));
                }
              });
        });
    return Recordings.simulate(scenario, program, directory).explanations().get(0).sentences();
  }
}
