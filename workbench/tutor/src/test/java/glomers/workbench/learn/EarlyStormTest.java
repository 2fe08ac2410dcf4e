package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.Finding;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.threads.races.Sharing;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A storm cuts the steps before its own short, so that it is the first failure, and found soon. */
@Tag("slow")
class EarlyStormTest {
  /** No two messages are equal, and each makes a node list its value once more. */
  private static final String PROGRAM =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body;
      import glomers.common.protocol.Body.*;
      import java.util.*;

      public final class Mine implements NodeProgram {
        record Relay(long value, long hops) implements Body {}

        final List<Long> values = new ArrayList<>();
        Node node;

        public String name() { return "mine"; }

        public void start(Node node, List<String> args) {
          this.node = node;
          node.on(Topology.class, it -> node.reply(it, new TopologyOk()));
          node.on(Read.class, it -> node.reply(it, new ReadOk(all())));
          node.on(Relay.class, it -> spread(it.body().value()));
          node.on(Broadcast.class, it -> {
            spread(it.body().message());
            node.reply(it, new BroadcastOk());
          });
        }

        synchronized List<Long> all() { return List.copyOf(values); }

        synchronized void spread(long value) {
          values.add(value);
          node.peers().forEach(peer -> node.send(peer, new Relay(value, values.size())));
        }
      }
      """;

  @TempDir private Path directory;

  @Test
  void the_storm_is_named_before_the_duplicates_that_it_causes() throws Exception {
    Ladder ladder = Climbs.only(Ladder.to(Challenge.C3B), "peers", "duplicates", "storm");
    List<StepReport> reports =
        Climbs.climb(ladder, Subjects.compiled(directory, PROGRAM), directory);

    assertThat(reports.getLast().step().id()).isEqualTo("storm");
    assertThat(Climbs.failure(reports.getLast()).got().text()).contains("limit of 10416 messages");
    assertThat(reports.getFirst().remarks())
        .extracting(Finding::kind)
        .containsExactly("message-storm");
  }

  @Test
  void no_step_is_cut_short_if_the_storm_is_skipped() throws Exception {
    Ladder ladder = Climbs.only(Ladder.to(Challenge.C3B), "duplicates").skipping(List.of("storm"));
    StepReport last = Climbs.last(ladder, Subjects.compiled(directory, PROGRAM), directory);

    assertThat(Climbs.failure(last).kind()).hasToString("duplicate-in-read");
  }

  @Test
  void the_search_for_interleavings_gives_up_and_says_why() throws Exception {
    Subject subject = Subjects.compiled(directory, PROGRAM);

    assertThat(subject.threads().orElseThrow().interleaving(Sharing.TIMERS)).isEmpty();
    assertThat(subject.threads().orElseThrow().remark())
        .hasValueSatisfying(it -> assertThat(it).endsWith("the nodes never stop sending messages"));
  }
}
