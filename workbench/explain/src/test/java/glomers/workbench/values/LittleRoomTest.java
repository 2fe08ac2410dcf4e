package glomers.workbench.values;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.gallery.SendsOnce;
import glomers.workbench.page.ShownMessages;
import glomers.workbench.report.Results;
import glomers.workbench.report.SpaceTimeDiagram;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Recordings;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LittleRoomTest {
  @TempDir Path directory;

  /** Sends its whole set in a random order, with a number that is not a value. */
  private static final class Gossiper extends SendsOnce {
    record Gossip(long nonce, List<Long> values) implements Body {}

    @Override
    public void start(Node started, List<String> args) {
      super.start(started, args);
      node.on(Gossip.class, request -> values.addAll(request.body().values()));
      node.every(Duration.ofSeconds(1), () -> node.peers().forEach(this::gossip));
    }

    @Override
    protected void send(String peer, Body.Broadcast value) {}

    private void gossip(String peer) {
      long nonce = node.random().nextLong();
      List<Long> shuffled = new ArrayList<>(values);
      Collections.shuffle(shuffled, new Random(nonce));
      node.send(peer, new Gossip(nonce, shuffled));
    }
  }

  @Test
  void a_run_gets_the_same_answers_whether_or_not_its_numbers_fit_into_memory() throws Exception {
    Scenario scenario = ScenarioBuilder.of(Challenge.C3C).seed(1).build();
    Recording run = Recordings.simulate(scenario, Gossiper::new, directory);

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
