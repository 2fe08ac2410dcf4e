package glomers.workbench.learn.steps;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.workbench.finding.Finding;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.SampleProgram;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.values.Recording;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How programs that keep their values in lin-kv are judged and explained. */
class ServiceProgramsTest {
  private static final StepJudge JUDGE = new StepJudge(Set.of(), Map.of());

  @ParameterizedTest
  @ValueSource(ints = {1, 5})
  void a_correct_program_passes_however_many_requests_a_read_needs(int reads) {
    for (Scenario scenario :
        List.of(
            Scenarios.peers(5),
            Scenarios.storm(Scenarios.SLOW_STORM),
            Scenarios.quiet(6),
            Scenarios.faults(3))) {
      assertThat(against(scenario, reads, Adds.WITH_CAS)).isEmpty();
    }
  }

  @Tag("slow")
  @Test
  void even_two_hundred_requests_are_no_storm() {
    assertThat(against(Scenarios.storm(Scenarios.SLOW_STORM), 200, Adds.WITH_CAS)).isEmpty();
    assertThat(against(Scenarios.peers(0), 200, Adds.WITH_CAS)).isEmpty();
  }

  @Test
  void a_service_does_not_excuse_a_reply_that_is_never_sent() {
    assertThat(against(Scenarios.peers(5), 1, Adds.WITHOUT_REPLY)).contains("no-answer");
  }

  @Test
  void the_explanation_of_a_lost_update_allows_for_the_store(@TempDir Path directory)
      throws Exception {
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3B).nodes(3).seconds(1).rate(60).latency(20).seed(1).build();
    Recording run =
        Recording.of(
            directory.resolve("messages.jsonl"),
            journal ->
                Simulation.run(
                    scenario,
                    () -> new InStore(1, Adds.WITH_WRITE),
                    List.of(),
                    any -> {},
                    journal));
    assertThat(run.explanations().stream().filter(one -> one.outcome().equals("lost")))
        .isNotEmpty()
        .allSatisfy(lost ->
            assertThat(String.join(" ", lost.why()))
                .contains("nodes may also have shared values through lin-kv")
                .doesNotContain("Nobody sent", "no further"));
    assertThat(run.outcome().findings())
        .anyMatch(finding -> finding.kind().equals("forgotten-value"))
        .noneMatch(finding -> finding.message().contains("lock"));
    assertThat(JUDGE.against(run.outcome())).isPresent();
  }

  private static Optional<String> against(Scenario scenario, int reads, Adds adds) {
    Outcome outcome = Simulation.run(scenario, () -> new InStore(reads, adds), List.of());
    return JUDGE.against(outcome).map(Finding::kind);
  }

  private enum Adds {
    WITH_CAS,
    WITH_WRITE,
    WITHOUT_REPLY
  }

  public record Read(String key) implements Body {}

  public record ReadOk(List<Long> value) implements Body {}

  public record Write(String key, List<Long> value) implements Body {}

  public record WriteOk() implements Body {}

  public record Cas(String key, List<Long> from, List<Long> to, boolean createIfNotExists)
      implements Body {}

  public record CasOk() implements Body {}

  private static final class InStore implements SampleProgram {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final int reads;
    private final Adds adds;
    private Node node;

    InStore(int reads, Adds adds) {
      this.reads = reads;
      this.adds = adds;
    }

    @Override
    public void start(Node started, List<String> args) {
      node = started;
      node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
      node.on(
          Body.Read.class,
          request -> read(reads, all -> node.reply(request, new Body.ReadOk(all))));
      node.on(Body.Broadcast.class, this::broadcast);
    }

    private void broadcast(Request<Body.Broadcast> request) {
      read(
          1,
          all -> {
            List<Long> more = new ArrayList<>(all);
            more.add(request.body().message());
            (adds == Adds.WITH_WRITE
                    ? node.rpc("lin-kv", new Write("all", more), WriteOk.class, TIMEOUT)
                    : node.rpc("lin-kv", new Cas("all", all, more, true), CasOk.class, TIMEOUT))
                .whenComplete((ok, failure) -> {
                  if (failure != null) {
                    broadcast(request);
                  } else if (adds != Adds.WITHOUT_REPLY || all.size() != 2) {
                    node.reply(request, new Body.BroadcastOk());
                  }
                });
          });
    }

    private void read(int times, Consumer<List<Long>> then) {
      node.rpc("lin-kv", new Read("all"), ReadOk.class, TIMEOUT)
          .whenComplete((reply, failure) -> {
            if (times > 1) {
              read(times - 1, then);
            } else {
              then.accept(failure == null ? reply.value() : List.of());
            }
          });
    }
  }
}
