package glomers.workbench.learn.steps;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.LoggedException.Source;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.Findings;
import glomers.workbench.gallery.SendsOnce;
import glomers.workbench.learn.Subjects;
import glomers.workbench.run.Analysis;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.RelayNode;
import glomers.workbench.run.SampleProgram;
import glomers.workbench.run.Simulation;
import glomers.workbench.run.TestRuns;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StepJudgeTest {
  private static final StepJudge JUDGE = new StepJudge(Set.of(), Map.of());

  /** Sends each peer 30 messages for a read, and answers no client. */
  private static final class Wasteful implements SampleProgram {
    @Override
    public void start(Node node, List<String> args) {
      node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
      node.on(Body.Broadcast.class, request -> {});
      node.on(
          Body.Read.class,
          request -> {
            for (int i = 0; i < 30 && !node.peers().contains(request.src()); i++) {
              node.peers().forEach(peer -> node.send(peer, new Body.Broadcast(1)));
            }
          });
    }
  }

  /** Correct, except that n0 is never ready for a read. */
  private static final class RefusesReads extends SendsOnce {
    @Override
    protected void read(Request<Body.Read> request) {
      Body refusal = new Body.Error(11, "not ready");
      reply(request, node.id().equals("n0") ? refusal : new Body.ReadOk(List.copyOf(values)));
    }
  }

  @Test
  void a_refused_final_read_fails_only_the_steps_that_solve_a_challenge() {
    Outcome outcome = Simulation.run(Scenarios.full(Challenge.C3B, 0), RefusesReads::new);
    Ladder ladder = Ladder.to(Challenge.C3B);

    assertThat(ladder.steps())
        .filteredOn(step -> ladder.judge(step).against(outcome).isPresent())
        .extracting(Step::id)
        .containsExactly("challenge-3a", "challenge-3b");
  }

  @Test
  void far_too_many_messages_are_the_reason_that_answers_are_missing() {
    Outcome outcome = Simulation.run(Scenarios.full(Challenge.C3D, 0), Wasteful::new, List.of());
    assertThat(JUDGE.against(outcome)).get().extracting(Finding::kind).isEqualTo("targets-missed");
  }

  @Test
  void an_exception_that_ended_a_task_is_only_a_remark() {
    Outcome outcome = validExceptFor(Source.TASK);
    assertThat(JUDGE.against(outcome)).isEmpty();
    assertThat(JUDGE.remarks(outcome)).extracting(Finding::kind).containsExactly("exception");
  }

  @Test
  void an_exception_that_ended_a_thread_fails_the_step_even_if_a_task_ended_first() {
    Outcome outcome = validExceptFor(Source.TASK, Source.THREAD);
    Finding against = JUDGE.against(outcome).orElseThrow();
    assertThat(Got.of(against, outcome, Subjects.simulated("mine", RelayNode::new)).text())
        .startsWith("n0's thread threw");
  }

  private static Outcome validExceptFor(Source... sources) {
    List<LoggedException> thrown =
        Stream.of(sources)
            .map(it ->
                new LoggedException(
                    "n0",
                    OptionalLong.empty(),
                    it,
                    "",
                    "Error",
                    Optional.empty(),
                    Optional.empty(),
                    true,
                    ""))
            .toList();
    Findings findings = new Findings();
    Analysis.reportExceptions(thrown, findings);
    Outcome run =
        Simulation.run(
            ScenarioBuilder.of(Challenge.C3A).seconds(1).seed(1).build(),
            RelayNode::new,
            List.of());
    return TestRuns.observing(run, run.lateness(), findings.list(), thrown);
  }
}
