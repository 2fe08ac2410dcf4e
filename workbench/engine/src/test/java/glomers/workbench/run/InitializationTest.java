package glomers.workbench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.ErrorCode;
import glomers.common.protocol.Message;
import glomers.workbench.checker.Verdict;
import glomers.workbench.cluster.Cluster;
import glomers.workbench.cluster.Silence;
import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Located;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InitializationTest {
  private static final Silence SLOW =
      new Silence(
          Located.of("It is slow."),
          Silence.Form.PLAIN,
          "It may wait.",
          Located.of("Its log."),
          Excuse.UNSEEN,
          Optional.empty(),
          Optional.empty());

  private final EventLoop loop = EventLoop.virtual();

  /** A later examination would miss a reply that arrives just after the timeout. */
  @Test
  void silent_nodes_are_examined_as_soon_as_the_timeout_ends() throws Exception {
    assertThat(message(run(3, SLOW, request -> Optional.empty()))).contains("It is slow.");
    assertThat(loop.now()).isEqualTo(Scenario.seconds(10));
  }

  @Test
  void if_all_nodes_are_silent_a_slow_start_is_possible() throws Exception {
    Outcome outcome = run(7, SLOW, request -> Optional.empty());
    Finding reason = outcome.reason().orElseThrow();
    assertThat(reason.what()).isEqualTo(FindingKind.NO_INIT_OK);
    assertThat(reason.message())
        .isEqualTo(
            "n0, n1, n2, n3, n4 and 2 more (7 of 7 nodes) did not answer init within 10 s. The workbench examined n0. It is"
                + " slow. It may wait. The program may simply need longer to"
                + " start. Its log.");
    assertThat(outcome.isInDoubt(reason)).as("nobody sees what delays a start").isTrue();
  }

  @ParameterizedTest
  @CsvSource({"true, UNKNOWN", "false, INVALID"})
  void a_late_init_is_unknown_only_if_the_node_was_seen_to_wait_for_a_processor(
      boolean wasStarved, Verdict verdict) throws Exception {
    Silence silence = new Silence("", Located.EMPTY, wasStarved ? Excuse.STARVED : Excuse.UNSEEN);

    assertThat(run(1, silence, request -> Optional.empty()).verdict()).isEqualTo(verdict);
  }

  @Test
  void a_cause_that_names_its_node_needs_no_introduction() throws Exception {
    Silence named = certain("n0's STDIN is idle.", Silence.Form.NAMES_NODE);
    assertThat(message(run(2, named, request -> Optional.empty())))
        .endsWith("10 s. n0's STDIN is idle.");
  }

  @Test
  void a_certain_cause_leaves_no_doubt() throws Exception {
    Outcome outcome =
        run(1, certain("It is idle.", Silence.Form.PLAIN), request -> Optional.empty());
    assertThat(message(outcome)).isEqualTo("n0 did not answer init within 10 s. It is idle.");
    assertThat(outcome.isInDoubt(outcome.reason().orElseThrow())).isFalse();
  }

  @Test
  void if_only_some_nodes_are_silent_a_slow_start_is_ruled_out() throws Exception {
    Outcome outcome =
        run(
            3,
            SLOW,
            request ->
                Optional.<Body>of(new Body.InitOk()).filter(ok -> request.dest().equals("n1")));
    assertThat(message(outcome))
        .isEqualTo(
            "n0, n2 (2 of 3 nodes) did not answer init within 10 s. The workbench examined n0. It is slow. It may wait. Its"
                + " log.");
  }

  @Test
  void a_node_that_answered_init_has_started() throws Exception {
    Outcome outcome =
        run(
            1,
            SLOW,
            request ->
                Optional.<Body>of(new Body.InitOk()).filter(ok -> request.type().equals("init")));
    assertThat(outcome.reason().orElseThrow().what()).isEqualTo(FindingKind.NO_TOPOLOGY_OK);
    assertThat(message(outcome))
        .isEqualTo("n0 did not answer topology within 5 s. It is slow. It may wait. Its log.");
  }

  @Test
  void a_wrong_reply_is_reported_only_once_and_beyond_doubt() throws Exception {
    Outcome outcome = run(2, SLOW, request -> Optional.of(new Body.TopologyOk()));
    assertThat(outcome.findings()).hasSize(1).noneMatch(outcome::isInDoubt);
    assertThat(message(outcome))
        .startsWith(
            "n0 answered init with a message of type \"topology_ok\" (expected \"init_ok\"): {");
  }

  @Test
  void an_error_is_quoted() throws Exception {
    Outcome outcome =
        run(1, SLOW, request -> Optional.of(new Body.Error(ErrorCode.CRASH, "not today")));
    assertThat(message(outcome)).isEqualTo("n0 answered init with error 13: not today.");
  }

  private static Silence certain(String cause, Silence.Form form) {
    return new Silence(
        Located.of(cause),
        form,
        "",
        Located.EMPTY,
        Excuse.NEVER,
        Optional.empty(),
        Optional.empty());
  }

  private static String message(Outcome outcome) {
    return outcome.reason().orElseThrow().message();
  }

  private Outcome run(int nodes, Silence silence, Function<Packet, Optional<Body>> replies)
      throws InterruptedException {
    Scenario scenario = ScenarioBuilder.of(Challenge.NONE).nodes(nodes).build();
    Cluster cluster =
        new FakeCluster(
            listener -> {
              Network.Endpoint node =
                  (_, request) -> {
                    long id = request.msgId().orElseThrow();
                    replies
                        .apply(request)
                        .map(body ->
                            Packet.of(Message.reply(request.dest(), request.src(), id, body)))
                        .ifPresent(reply -> listener.sent(request.dest(), reply, loop.now()));
                    return true;
                  };
              return scenario.nodeIds().stream().collect(Collectors.toMap(name -> name, _ -> node));
            },
            Map.of("n0", silence));
    return TestRuns.of(scenario, loop, cluster).run();
  }
}
