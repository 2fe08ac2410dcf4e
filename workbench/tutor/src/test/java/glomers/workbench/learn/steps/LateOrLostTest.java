package glomers.workbench.learn.steps;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static glomers.workbench.learn.Climbs.failure;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.workbench.gallery.SendsOnce;
import glomers.workbench.journal.Journal;
import glomers.workbench.learn.Climbs;
import glomers.workbench.learn.Subjects;
import glomers.workbench.learn.watch.Hints;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import glomers.workbench.values.LateValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value that would arrive after the last reads is late. Any other missing value is lost. */
@Tag("golden")
class LateOrLostTest {
  private static final Scenario CUT =
      Scenarios.written(
              2,
              List.of(ScheduledOperation.broadcast(0, "n0", 100)),
              List.of(new ScheduledFault(0, Scenario.seconds(20), Scenarios.cutOff(1, 2))))
          .build();

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "backs off, 250, it would have reached n1 at 31.750 s.",
    "backs off, 30001, it would have reached n1 at 30.001 s.",
    "backs off, 90000, it would have reached n1 at 90.000 s.",
    "is busy, 250, it would have reached n1 at 31.750 s.",
    "encodes, 250, it would have reached every node by 90.000 s."
  })
  void a_value_that_arrives_within_a_minute_is_late(String habit, long wait, String arrival)
      throws Exception {
    Subject subject = subject(habit, wait);
    List<String> why =
        LateValues.find(subject.program(), subject.run(CUT, Journal.NONE, subject.loop()))
            .get(100L);
    assertThat(why).first().asString().endsWith(arrival);
    assertThat(why.get(1)).contains("ten seconds", "30.000 s");
  }

  @Test
  void a_value_that_several_nodes_lack_is_late_until_the_last_of_them_has_it() throws Exception {
    Scenario cut =
        Scenarios.written(
                3,
                List.of(ScheduledOperation.broadcast(0, "n0", 100)),
                List.of(new ScheduledFault(0, Scenario.seconds(20), Scenarios.cutOff(1, 3))))
            .build();
    Subject subject = subject("takes turns", 40_000);

    assertThat(
            LateValues.find(subject.program(), subject.run(cut, Journal.NONE, subject.loop()))
                .get(100L))
        .first()
        .asString()
        .endsWith("it would have reached n1, n2 by 50.000 s.");
  }

  @ParameterizedTest
  @CsvSource({
    "gives up, 250",
    "resends at a read, 250",
    "drops gossip, 250",
    "backs off, 91000",
    "is busy, 80000"
  })
  void no_other_value_is_called_late(String habit, long wait) throws Exception {
    Subject subject = subject(habit, wait);
    assertThat(LateValues.find(subject.program(), subject.run(CUT, Journal.NONE, subject.loop())))
        .isEmpty();
  }

  @Test
  void a_late_value_fails_its_step_with_hints_on_waits() throws Exception {
    Check cut = new ScenarioCheck(1, seed -> CUT, List.of());
    StepReport report =
        Climbs.check(
            Ladder.to(Challenge.C3C), "challenge-3c", cut, subject("backs off", 250), directory);
    assertGolden("late", failure(report).counterexample());
    assertThat(String.join("\n", Hints.of(report, Optional.empty()).texts()))
        .contains("Does the delay grow")
        .doesNotContain("give up");
  }

  @Tag("slow")
  @Test
  void a_remark_says_that_a_value_is_late() throws Exception {
    Remark remark =
        Remark.findBeyond(Challenge.C3C, subject("backs off", 5000), directory).orElseThrow();
    assertThat(remark.message()).contains("ten minutes", "The value is just late");
  }

  private static Subject subject(String habit, long waitMillis) {
    return Subjects.simulated("mine", () -> new Retrying(habit, Duration.ofMillis(waitMillis)));
  }

  record Encoded(String text) implements Body {}

  /** Doubles its wait after each attempt, unless its habit says otherwise. */
  private static final class Retrying extends SendsOnce {

    private final String habit;
    private final Duration firstWait;

    Retrying(String habit, Duration firstWait) {
      this.habit = habit;
      this.firstWait = firstWait;
    }

    @Override
    public void start(Node started, List<String> args) {
      super.start(started, args);
      node.on(Encoded.class, request -> values.add((long) request.body().text().length()));
      if (habit.equals("is busy")) {
        tick();
      }
    }

    @Override
    protected void read(Request<Read> request) {
      super.read(request);
      if (habit.equals("resends at a read")) {
        values.forEach(value -> spread(value, firstWait));
      }
    }

    @Override
    protected void broadcast(Request<Broadcast> request) {
      if (!isFromPeer(request) || !habit.equals("drops gossip")) {
        values.add(request.body().message());
      }
      if (!isFromPeer(request)) {
        spread(request.body().message(), firstWait);
        reply(request, new BroadcastOk());
      }
    }

    private void tick() {
      node.runLater(Duration.ofMillis(1), this::tick);
    }

    private void spread(long value, Duration wait) {
      if (habit.equals("takes turns")) {
        node.runLater(wait, () -> node.send("n1", new Broadcast(value)));
        node.runLater(wait.plusSeconds(10), () -> node.send("n2", new Broadcast(value)));
        return;
      }
      Body body =
          habit.equals("encodes") ? new Encoded("x".repeat((int) value)) : new Broadcast(value);
      node.peers().forEach(peer -> node.send(peer, body));
      if (!habit.equals("gives up") && !habit.equals("resends at a read")) {
        node.runLater(wait, () -> spread(value, wait.multipliedBy(2)));
      }
    }
  }
}
