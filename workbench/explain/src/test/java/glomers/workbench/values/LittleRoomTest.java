package glomers.workbench.values;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body;
import glomers.workbench.page.ShownMessages;
import glomers.workbench.report.Results;
import glomers.workbench.report.SpaceTimeDiagram;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LittleRoomTest {
  @TempDir Path directory;

  /** Sends its whole set in a random order, with a number that is not a value. */
  private static final class Gossiper implements NodeProgram {
    record Gossip(long nonce, List<Long> values) implements Body {}

    private final Set<Long> seen = new TreeSet<>();

    @Override
    public String name() {
      return "gossiper";
    }

    @Override
    public void start(Node node, List<String> args) {
      node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
      node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.copyOf(seen))));
      node.on(Gossip.class, request -> seen.addAll(request.body().values()));
      node.on(
          Body.Broadcast.class,
          request -> {
            seen.add(request.body().message());
            node.reply(request, new Body.BroadcastOk());
          });
      node.every(Duration.ofSeconds(1), () -> node.peers().forEach(peer -> gossip(node, peer)));
    }

    private void gossip(Node node, String peer) {
      long nonce = node.random().nextLong();
      List<Long> values = new ArrayList<>(seen);
      Collections.shuffle(values, new Random(nonce));
      node.send(peer, new Gossip(nonce, values));
    }
  }

  @Test
  void a_run_gets_the_same_answers_whether_or_not_its_numbers_fit_into_memory() throws Exception {
    Scenario scenario = ScenarioBuilder.of(Challenge.C3C).seed(1).build();
    Recording run =
        Recording.of(
            directory.resolve("messages.jsonl"),
            journal -> Simulation.run(scenario, Gossiper::new, List.of(), call -> {}, journal));

    String inMemory = answers(run, 1 << 24);

    assertThat(inMemory).contains("stale", "partition 1", "type gossip");
    assertThat(answers(run, 100)).isEqualTo(inMemory);
  }

  /** The explanations, the picture and the page's messages. */
  private static String answers(Recording run, int room) throws IOException {
    Outcome outcome = run.outcome();
    var traced = TracedRun.of(outcome, run.journal(), Long.MAX_VALUE, room);
    ValueSpread spread = ValueSpread.ofMostTelling(outcome, traced.orElseThrow()).orElseThrow();
    ShownMessages shown = new ShownMessages(traced.orElseThrow(), Set.of(spread.value()), true);
    return Explainer.explain(outcome, traced, Map.of(), Explainer.MOST)
        + SpaceTimeDiagram.of(spread, "")
        + Results.json(shown.toMap(0, true));
  }
}
