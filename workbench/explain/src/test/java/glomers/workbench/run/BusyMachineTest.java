package glomers.workbench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Request;
import glomers.common.protocol.Body.Broadcast;
import glomers.workbench.checker.Verdict;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.cluster.NodeObserver;
import glomers.workbench.cluster.SimulatedCluster;
import glomers.workbench.concurrent.ThreadUse;
import glomers.workbench.correct.Variants;
import glomers.workbench.gallery.SendsOnce;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.report.VerdictText;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Findings about a machine that is too busy, and about too few clients. */
class BusyMachineTest {
  private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(60);

  /** Nodes run in real time on the loop's thread, so their work delays all deliveries. */
  @Tag("slow")
  @Test
  void late_deliveries_are_reported_and_put_latencies_in_doubt() throws InterruptedException {
    Outcome outcome = runInRealTime(BUSY_NANOS);
    assertThat(outcome.latenciesInDoubt()).isTrue();
    assertThat(VerdictText.block(outcome, List.of()))
        .containsPattern("delivery +1% of the messages arrived at least [0-9]+ ms late")
        .contains("This machine was too busy, so the measurements are unreliable");
  }

  @Test
  void nothing_is_late_in_virtual_time() {
    Outcome outcome = Simulation.run(scenario().build(), SendsOnce::new);
    assertThat(outcome.lateness().count()).isPositive();
    assertThat(outcome.lateness().quantileMillis(1)).isZero();
    assertThat(VerdictText.block(outcome, List.of())).doesNotContain("delivery");
  }

  @Test
  void a_rate_that_is_not_reached_is_a_finding_with_its_reason() {
    Outcome outcome =
        Simulation.run(
            scenario().rate(100).build(), Variants.AnswersLate::new, List.of("200", "200"));
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
    assertThat(outcome.findings())
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.kind()).isEqualTo("rate-not-reached");
          assertThat(finding.message())
              .matches(
                  "the test started only [0-9]+ of the 100 operations that --rate asks for,"
                      + " because all clients were waiting for replies\\. An"
                      + " operation took 200 ms on average\\..*raise --concurrency");
        });
  }

  @Test
  void a_rate_that_is_reached_is_not_a_finding() {
    assertThat(
            Simulation.run(
                    scenario().rate(9).seconds(20).build(),
                    Variants.AnswersLate::new,
                    List.of("200", "200"))
                .findings())
        .isEmpty();
  }

  private static ScenarioBuilder scenario() {
    return ScenarioBuilder.of(Challenge.NONE).nodes(2).seconds(1).rate(40).latency(5).seed(1);
  }

  private static Outcome runInRealTime(long busyNanos) throws InterruptedException {
    EventLoop loop = EventLoop.realTime();
    Scenario scenario = scenario().build();
    SimulatedCluster cluster =
        new SimulatedCluster(
            loop,
            ThreadUse.NONE.declaredFor(() -> new Storing(busyNanos)), // it may really wait
            List.of(),
            scenario,
            NodeLog.NONE,
            NodeObserver.NONE,
            new ProgramGuard());
    TestRun test = TestRuns.of(scenario, loop, cluster);
    test.shortenRecovery();
    return test.run();
  }

  /** Takes a while for each value. */
  private static final class Storing extends SendsOnce {
    private final long busyNanos;

    Storing(long busyNanos) {
      this.busyNanos = busyNanos;
    }

    @Override
    protected void broadcast(Request<Broadcast> request) {
      LockSupport.parkNanos(busyNanos);
      super.broadcast(request);
    }
  }
}
