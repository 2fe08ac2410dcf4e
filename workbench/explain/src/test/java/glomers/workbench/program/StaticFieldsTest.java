package glomers.workbench.program;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.workbench.checker.Verdict;
import glomers.workbench.game.Exploration;
import glomers.workbench.instrumentation.RewrittenProgram;
import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.threads.interleaving.Interleavings;
import glomers.workbench.threads.races.Races;
import glomers.workbench.threads.races.Sharing;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each node has its own static fields, as a process does. */
class StaticFieldsTest {
  /** Throws unless the static counter has counted the broadcasts of only this life of this node. */
  private static final String COUNTS =
      "if ((%s) != values.size()) { throw new IllegalStateException(\"leaked\"); }";

  private static final String RELAYS =
      "if (request.src().startsWith(\"c\")) { node.peers().forEach(peer -> node.send(peer, request.body())); }";

  @TempDir private Path directory;

  @Tag("slow")
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a counter          | static int count; | ++count
          a collection                     | static final List<Long> ALL = new ArrayList<>(); | ALL.add(value) ? ALL.size() : 0
          a lazy holder                    | static Node known; static class Late { static final String ID = known == null ? "" : known.id(); static final int[] COUNT = {0}; } | (known = node) != null && Late.ID.equals(node.id()) ? ++Late.COUNT[0] : 0
          an inherited field               | static class Base { static long count = 7; } static class Sub extends Base {} | ++Sub.count - 7
          an enum's constant               | enum Counter { ONE { }; int count; } | ++Counter.ONE.count
          an interface                     | interface Shared { int[] COUNT = {0}; } | ++Shared.COUNT[0]
          an interface that reads          | static Node known; static int count; interface Late { String ID = known == null ? "" : known.id(); } | (known = node) != null && Late.ID.equals(node.id()) ? ++count : 0
          a holder that needs its node     | static Node known; static int count; static class Late { static final String ID = known.id(); } | (known = node) != null && Late.ID.equals(node.id()) ? ++count : 0
          a holder that waits for its node | static final CompletableFuture<Node> KNOWN = new CompletableFuture<>(); static int count; static class Late { static final String ID = KNOWN.join().id(); } | (KNOWN.complete(node) ? 0 : 0) + (Late.ID.equals(node.id()) ? ++count : 0)
          an initializer that prints       | static int count; static { System.err.println("begins"); } | ++count
          """)
  void nothing_leaks_between_nodes_lives_runs_or_threads(String name, String members, String next)
      throws Exception {
    LoadedProgram program = Source.load(directory, Source.program(COUNTS.formatted(next), members));
    assertThat(
            LongStream.range(0, 4)
                .parallel()
                .mapToObj(seed -> Simulation.run(crashes(seed), program)))
        .allSatisfy(outcome -> assertThat(outcome.exceptions()).isEmpty())
        .allMatch(outcome -> outcome.completed() && outcome.scenario().hasCrashes());
  }

  @Test
  void an_exploration_keeps_the_static_fields_of_its_nodes_apart() throws Exception {
    Supplier<NodeProgram> program =
        Source.load(
            directory, Source.program(COUNTS.formatted("++count") + RELAYS, "static int count;"));
    assertThat(Exploration.of(program).nodes(2).values(2).cuts(0).run().verdict())
        .isEqualTo(Verdict.VALID);
  }

  /** Without its own lock and fields for each node, one node's writes would race with another's. */
  @Test
  void nodes_do_not_race_with_each_other() throws Exception {
    String text =
        Source.program(
                RELAYS,
                "static List<Long> all = List.of(); static final Object LOCK = new Object();")
            .replace("List.copyOf(values)", "read()")
            .replace(
                "values.add(value);",
                "synchronized (LOCK) { var more = new ArrayList<>(all); more.add(value); all = more; }")
            .replace(
                "private Node node;",
                "private Node node; List<Long> read() { synchronized (LOCK) { return all; } }");
    Compiled compiled = (Compiled) Source.compile(directory, text);
    RewrittenProgram program = RewrittenProgram.of(compiled, List.of());
    assertThat(Races.find(program).races()).isEmpty();
    assertThat(Interleavings.find(program, Sharing.PEERS).found()).isEmpty();
  }

  private static Scenario crashes(long seed) {
    return ScenarioBuilder.of(Challenge.CRASH).nodes(3).seconds(3).interval(0.5).seed(seed).build();
  }
}
