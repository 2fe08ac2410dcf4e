package glomers.workbench.crash;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.Topology;
import glomers.common.protocol.Body.TopologyOk;
import glomers.workbench.crash.DiskNode.Mistake;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Recordings;
import glomers.workbench.run.SampleProgram;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.file.ScenarioFile;
import glomers.workbench.values.Explanation;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two nodes, and value 7 at 0 s. */
@Tag("golden")
class CrashExplanationTest {
  private static final String CUT =
      "{\"fault\": \"partition\", \"from\": \"0 s\", \"to\": \"2 s\", \"cut\": [\"n0 <-> n1\"]}";

  @TempDir private Path directory;

  @Test
  void a_node_lost_what_another_still_has() throws Exception {
    assertGolden(
        "peer-has-it", why(Mistake.WITHOUT_SYNC, "n1", crash("crash", "1 s", "1.2 s", "\"n0\"")));
  }

  @Test
  void all_nodes_lost_it() throws Exception {
    assertGolden(
        "blackout",
        why(Mistake.WITHOUT_SYNC, "n0", crash("blackout", "1 s", "1.2 s", "\"n0\", \"n1\"")));
  }

  /** n1 got it, but nothing shows that it still had it at 1 s. */
  @Test
  void one_node_after_the_other_lost_it() throws Exception {
    assertGolden(
        "one-after-another",
        why(
            Mistake.WITHOUT_SYNC,
            "n0",
            crash("crash", "0.5 s", "0.6 s", "\"n1\""),
            crash("crash", "1 s", "1.2 s", "\"n0\"")));
  }

  @Test
  void the_only_node_that_had_it_lost_it() throws Exception {
    assertGolden(
        "only-copy",
        why(Mistake.WITHOUT_SYNC, "n0", CUT, crash("crash", "1 s", "1.2 s", "\"n0\"")));
  }

  /** Output 1 is the reply, and 2 the sync. */
  @Test
  void it_was_lost_in_the_handler_that_acknowledged_it() throws Exception {
    String crash = crash("crash", "0 s", "0.2 s", "\"n0\"").replace("}", ", \"at-output\": 2}");
    assertGolden("in-handler", why(Mistake.REPLIES_FIRST, "n0", crash));
  }

  /** n1 has the value, but its reply is lost: so n0 sends the value again, and crashes then. */
  @Test
  void only_the_first_node_of_a_crash_was_in_a_handler() throws Exception {
    String both = crash("blackout", "0.4 s", "0.8 s", "\"n0\", \"n1\"");
    assertGolden(
        "first-in-handler",
        why(
            Mistake.WITHOUT_SYNC,
            "n0",
            CUT.replace("n0 <-> n1", "n1 -> n0"),
            both.replace("}", ", \"at-output\": 1}")));
  }

  @Test
  void a_node_that_still_had_to_send_it_did_not_after_its_crash() throws Exception {
    assertGolden(
        "not-resent",
        why(Mistake.OFFERS_ONCE, "n0", CUT, crash("crash", "1 s", "1.2 s", "\"n0\"")));
  }

  /** It had sent the value four times, which are too many to be told one by one. */
  @Test
  void a_node_that_had_sent_it_again_and_again_did_not_after_its_crash() throws Exception {
    assertGolden(
        "many-tries",
        why(Mistake.OFFERS_ONCE, "n0", CUT, crash("crash", "1.9 s", "1.95 s", "\"n0\"")));
  }

  @Test
  void a_message_to_a_node_that_is_down_is_lost() throws Exception {
    assertThat(why(Mistake.OFFERS_ONCE, "n0", crash("crash", "0 s", "0.2 s", "\"n1\"")))
        .as("it is sent again")
        .isEmpty();
    assertGolden(
        "receiver-down",
        why(
            Mistake.OFFERS_ONCE,
            "n0",
            crash("crash", "0 s", "1 s", "\"n1\""),
            crash("crash", "0.1 s", "0.2 s", "\"n0\"")));
  }

  /** The client asks n0 at 2 s, and waits until 7 s. */
  @ParameterizedTest
  @CsvSource({
    "n0, 1 s, 3 s, was down",
    "n0, 2 s, 3 s, crashed when the request arrived",
    "n0, 3 s, 4 s, did not reply before it crashed",
    "n0, 1 s, 1.5 s, did not reply in time",
    "n0, 7.5 s, 8 s, did not reply in time",
    "n1, 1 s, 3 s, did not reply in time"
  })
  void a_timeout_names_a_crash_of_its_node_during_the_wait(
      String node, String from, String to, String words) throws Exception {
    Scenario scenario =
        scenario(broadcast("2 s", "n0"), crash("crash", from, to, "\"" + node + "\""));
    SampleProgram silent =
        (self, args) -> {
          self.on(Topology.class, request -> self.reply(request, new TopologyOk()));
          self.on(Broadcast.class, request -> {});
        };
    Outcome outcome = Simulation.run(scenario, () -> silent);
    FindingKind kind =
        words.endsWith("in time") ? FindingKind.NEVER_OK_BROADCAST : FindingKind.NO_CHANCE;
    assertThat(outcome.findings())
        .filteredOn(finding -> finding.is(kind))
        .extracting(Finding::message)
        .containsExactly("no broadcast succeeded (1 tried): n0 " + words + " (once)");
  }

  @Test
  void an_explanation_says_that_a_node_was_down_when_it_was_asked() throws Exception {
    Scenario scenario =
        scenario(
            broadcast("0 s", "n0") + ", " + broadcast("1.5 s", "n1"),
            crash("blackout", "1 s", "2 s", "\"n0\", \"n1\""));
    assertGolden("asked-while-down", explanations(Mistake.WITHOUT_SYNC, scenario).get(0).story());
  }

  private static String broadcast(String at, String node) {
    return "{\"at\": \"%s\", \"node\": \"%s\", \"broadcast\": 7}".formatted(at, node);
  }

  private static String crash(String kind, String from, String to, String nodes) {
    return "{\"fault\": \"%s\", \"from\": \"%s\", \"to\": \"%s\", \"nodes\": [%s]}"
        .formatted(kind, from, to, nodes);
  }

  /** The causes, if a node is asked to broadcast the value. */
  private List<String> why(Mistake mistake, String node, String... faults) throws Exception {
    return explanations(mistake, scenario(broadcast("0 s", node), faults)).stream()
        .flatMap(value -> value.why().stream())
        .toList();
  }

  private List<Explanation> explanations(Mistake mistake, Scenario scenario) throws Exception {
    return Recordings.simulate(scenario, () -> new DiskNode(mistake), directory).explanations();
  }

  private static Scenario scenario(String operations, String... faults) throws Exception {
    String text =
        "{\"node-count\": 2, \"operations\": [%s], \"faults\": [%s]}"
            .formatted(operations, String.join(", ", faults));
    return ScenarioFile.parse("test", text).scenario();
  }
}
