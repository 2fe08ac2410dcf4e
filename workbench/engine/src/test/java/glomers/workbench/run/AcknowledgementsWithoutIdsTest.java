package glomers.workbench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.workbench.finding.Finding;
import glomers.workbench.gallery.SendsOnce;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Equal messages that answer others cause no message, so nothing goes round. */
class AcknowledgementsWithoutIdsTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void they_are_no_storm_however_many_and_the_reason_is_what_they_acknowledge(boolean cross) {
    Outcome outcome =
        Simulation.run(
            ScenarioBuilder.of(Challenge.C3B).nodes(2).strict().build(), () -> new Repeater(cross));
    assertThat(outcome.findings()).extracting(Finding::kind).containsExactly("not-quiet");
    assertThat(outcome.findings().get(0).message())
        .containsPattern(
            "such as n. -> n. ..type.:.broadcast.,\\S+ and n. -> n. ..type.:.broadcast.,")
        .containsPattern("Meanwhile, n. sent n. ..type.:.broadcast_ok");
  }

  /** Sends all its values again, ten times a second, and acknowledges without an id. */
  private static final class Repeater extends SendsOnce {
    private final boolean sendsBack;

    private final Set<Long> own = new LinkedHashSet<>();

    Repeater(boolean sendsBack) {
      this.sendsBack = sendsBack;
    }

    @Override
    public void start(Node started, List<String> args) {
      super.start(started, args);
      node.on(BroadcastOk.class, acknowledgement -> {});

      again();
    }

    @Override
    protected void broadcast(Request<Broadcast> request) {
      long value = request.body().message();
      values.add(value);
      if (isFromPeer(request)) {
        node.send(request.src(), new BroadcastOk());
      } else {
        own.add(value);
        node.reply(request, new BroadcastOk());
      }
    }

    private void again() {
      for (long value : sendsBack ? values : own) {
        node.peers().forEach(peer -> node.send(peer, new Broadcast(value)));
      }
      node.runLater(Duration.ofMillis(100), this::again);
    }
  }
}
