package glomers.workbench.values;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.NodeRuntime;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Message;
import glomers.common.testing.FakeEnvironment;
import glomers.workbench.checker.Verdict;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.process.ProcessCluster;
import glomers.workbench.diagnosis.DiagnosedCluster;
import glomers.workbench.gallery.SendsOnce;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Recordings;
import glomers.workbench.run.SampleProgram;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An exception that the program threw is part of the explanation of what it caused. */
@Tag("golden")
class ThrownExceptionTest {
  private static final String LOST = "{'type':'broadcast','message':7}";

  @TempDir Path directory;

  @Test
  void an_exception_before_the_first_operation_gets_no_negative_time() {
    LoggedException thrown =
        new LoggedException(
            "n0",
            OptionalLong.of(-1_000_000),
            LoggedException.Source.TIMER,
            "",
            "Error",
            Optional.empty(),
            Optional.empty(),
            false,
            "");

    assertThat(ThrownText.of(thrown)).hasToString("During start-up, n0's timer task threw Error");
  }

  @Test
  void a_timer_task_that_ended_is_named_with_the_values_that_it_did_not_send_again()
      throws Exception {
    Scenario scenario = ScenarioBuilder.of(Challenge.C3C).seed(1).build();
    List<Explanation> explanations =
        Recordings.simulate(scenario, RemovesWhileItSends::new, directory).explanations();
    assertThat(explanations).extracting(Explanation::outcome).contains("lost");
    assertThat(explanations)
        .filteredOn(explanation -> explanation.outcome().equals("lost"))
        .allSatisfy(explanation ->
            assertThat(explanation.why())
                .anyMatch(text ->
                    text.matches(
                        "At [\\d.]+ s, n\\d's timer task threw"
                            + " ConcurrentModificationException at"
                            + " ThrownExceptionTest\\.java:\\d+, and never ran again\\.")));
  }

  @Test
  void it_is_a_finding_even_if_the_test_is_valid() throws Exception {
    SampleProgram throwing =
        (node, args) -> {
          new SendsOnce().start(node, args);
          node.runLater(Duration.ofSeconds(1), ThrownExceptionTest::fail);
        };
    Outcome outcome =
        Simulation.run(ScenarioBuilder.of(Challenge.C3A).seed(1).build(), () -> throwing);
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
    assertThat(outcome.findings())
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.kind()).isEqualTo("exception");
          assertThat(finding.message())
              .matches(
                  "n0's timer task threw UnsupportedOperationException at"
                      + " ThrownExceptionTest\\.java:\\d+, and never ran again");
        });
  }

  /** Wrong: its timer task removes values from the map that it walks through. */
  private static final class RemovesWhileItSends extends SendsOnce {
    private static final Duration INTERVAL = Duration.ofMillis(300);

    private final Map<Long, Set<String>> unacked = new LinkedHashMap<>();

    @Override
    public void start(Node started, List<String> args) {
      super.start(started, args);
      node.runLater(INTERVAL, this::resend);
    }

    @Override
    protected void broadcast(Request<Broadcast> request) {
      long value = request.body().message();
      if (values.add(value)) {
        unacked.put(value, new LinkedHashSet<>(node.peers()));
        node.peers().forEach(peer -> attempt(value, peer));
      }
      reply(request, new BroadcastOk());
    }

    @SuppressWarnings("ModifyCollectionInEnhancedForLoop") // the mistake that is explained
    private void resend() {
      for (Map.Entry<Long, Set<String>> entry : unacked.entrySet()) {
        if (entry.getValue().isEmpty()) {
          unacked.remove(entry.getKey());
        }
        entry.getValue().forEach(peer -> attempt(entry.getKey(), peer));
      }
      node.runLater(INTERVAL, this::resend);
    }

    private void attempt(long value, String peer) {
      node.rpc(peer, new Broadcast(value), BroadcastOk.class, Duration.ofSeconds(1))
          .thenAccept(ok -> unacked.getOrDefault(value, new LinkedHashSet<>()).remove(peer));
    }
  }

  @Test
  void exceptions_of_a_process_come_from_its_log_as_the_runtime_writes_it() throws Exception {
    FakeEnvironment environment = new FakeEnvironment();
    NodeRuntime runtime = new NodeRuntime(environment);
    Node node = runtime.node();
    runtime.receive(Message.request("c0", "n0", 1, new Body.Init("n0", List.of("n0", "n1"))));
    node.on(Broadcast.class, request -> fail());
    runtime.receive(Message.send("n1", "n0", new Broadcast(7)));
    node.rpc("n1", new Broadcast(8), BroadcastOk.class, Duration.ofMillis(1))
        .whenComplete((ok, timeout) -> fail());
    node.runLater(Duration.ofMillis(2), ThrownExceptionTest::fail);
    environment.advance(Duration.ofMillis(2));

    assertGolden("from-log", why(log(environment.log()), 7));
    assertThat(why(log(environment.log().subList(0, 2)), 8)).hasSize(3);
  }

  private List<LoggedException> log(List<String> entries) throws IOException {
    Files.writeString(
        directory.resolve("n0.log"), "ready\n" + String.join("\n", entries) + "\nmore\n");
    return new DiagnosedCluster(
            EventLoop.virtual(),
            new ProcessCluster(EventLoop.virtual(), List.of(), List.of("n0", "n1"), directory))
        .exceptions();
  }

  /** Why a value was lost that n0 had, and sent to n1 once. */
  private List<String> why(List<LoggedException> exceptions, long value) throws IOException {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(value, "n0", 1000, 1001)
            .lost("n0", "n1", 1100, "loss 1", LOST.replace("7", "" + value));
    exceptions.forEach(test::threw);
    return test.end().read("n0", 9000, value).read("n1", 9000).why(value, directory).stream()
        .map(sentence -> sentence.replaceAll("java:\\d+", "java:N"))
        .toList();
  }

  private static void fail() {
    throw new UnsupportedOperationException("not yet");
  }
}
