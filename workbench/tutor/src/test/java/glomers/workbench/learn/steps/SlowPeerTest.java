package glomers.workbench.learn.steps;

import static glomers.workbench.learn.Climbs.failure;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Request;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.workbench.gallery.SendsOnce;
import glomers.workbench.learn.Climbs;
import glomers.workbench.learn.Subjects;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that counts replies instead of peers loses a value if one peer is slow. */
class SlowPeerTest {
  private static final Ladder LADDER = Ladder.ofProcesses(Challenge.C3C);
  private static final Step FAULTS = Climbs.step(LADDER, "faults");

  @TempDir private Path directory;

  @Test
  void processes_meet_a_slow_peer_in_the_step_about_faults() {
    assertThat(FAULTS.check().real()).extracting(RealRun::scenario).contains(Scenarios.slowPeer());
  }

  @Test
  void the_smallest_case_names_the_topology_that_it_needs() throws Exception {
    Subject subject = Subjects.simulated("mine", CountsReplies::new);
    Check slowPeer = new ScenarioCheck(1, seed -> Scenarios.slowPeer(), List.of());
    assertThat(
            failure(Climbs.check(LADDER, "faults", slowPeer, subject, directory))
                .counterexample()
                .get(0))
        .startsWith("Smallest case")
        .endsWith(", topology line");
  }

  private static final class CountsReplies extends SendsOnce {
    @Override
    protected void broadcast(Request<Broadcast> request) {
      if (values.add(request.body().message())) {
        spread(request.body(), new ArrayList<>());
      }
      reply(request, new BroadcastOk());
    }

    private void spread(Broadcast body, List<String> replies) {
      if (replies.size() >= neighbours.size()) {
        return;
      }
      for (String peer : neighbours) {
        if (!replies.contains(peer)) {
          node.rpc(peer, body, BroadcastOk.class, Duration.ofSeconds(5))
              .thenRun(() -> replies.add(peer));
        }
      }
      node.runLater(Duration.ofSeconds(1), () -> spread(body, replies));
    }
  }
}
