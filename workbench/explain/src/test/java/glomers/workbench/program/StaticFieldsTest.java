package glomers.workbench.program;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.workbench.checker.Verdict;
import glomers.workbench.game.Exploration;
import glomers.workbench.instrumentation.RewrittenProgram;
import glomers.workbench.interleaving.Interleavings;
import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.races.Races;
import glomers.workbench.races.Sharing;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each node has its own static fields, as a process does, although nodes share their classes. */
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
          a counter          | true  | static int count; | ++count
          a collection       | true  | static final List<Long> ALL = new ArrayList<>(); | ALL.add(value) ? ALL.size() : 0
          a lazy holder      | true  | static Node known; static class Late { static final String ID = known == null ? "" : known.id(); static final int[] COUNT = {0}; } | (known = node) != null && Late.ID.equals(node.id()) ? ++Late.COUNT[0] : 0
          an inherited field | true  | static class Base { static long count = 7; } static class Sub extends Base {} | ++Sub.count - 7
          a class above      | true  | static int count; static class Base { static { count += 7; } } static class Sub extends Base { static int next() { return ++count - 7; } } | Sub.next()
          an enum's constant | false | enum Counter { ONE { }; int count; } | ++Counter.ONE.count
          an interface       | false | interface Shared { int[] COUNT = {0}; } | ++Shared.COUNT[0]
          an enum that counts | false | static int count; enum Early { ONE; Early() { count += 7; } } | Early.ONE.ordinal() + ++count - 7
          reflection         | false | static class Far { static int count = 7; } static int next() { try { var field = Far.class.getDeclaredField("count"); field.setInt(null, field.getInt(null) + 1); return field.getInt(null); } catch (Exception e) { return 0; } } | next() - 7
          """)
  void nothing_leaks_between_nodes_lives_runs_or_threads(
      String name, boolean isFast, String members, String next) throws Exception {
    LoadedProgram program = Source.load(directory, Source.program(COUNTS.formatted(next), members));
    Set<Class<?>> classes = ConcurrentHashMap.newKeySet();
    Supplier<NodeProgram> noted =
        () -> {
          NodeProgram made = program.get();
          classes.add(made.getClass());
          return made;
        };
    Outcome first = Simulation.run(crashes(0), noted);
    assertThat(first.scenario().hasCrashes()).isTrue();
    assertThat(Simulation.run(crashes(0), noted).exceptions()).isEmpty();
    assertThat(classes.size() == 1).as("whether all nodes have the same classes").isEqualTo(isFast);
    assertThat(
            LongStream.range(0, 4)
                .parallel()
                .mapToObj(seed -> Simulation.run(crashes(seed), noted)))
        .allSatisfy(outcome -> assertThat(outcome.exceptions()).isEmpty())
        .allMatch(Outcome::completed);
    Reference.assertSameBytes(program);
  }

  @Tag("slow")
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          an enum's method reference       | false | static int count; static void add(Early early) { count += 7; } enum Early { ONE; static { List.of(values()).forEach(Mine::add); } } | Early.ONE.ordinal() + ++count - 7
          an enum's default method         | false | static int count; interface Adds { default void add() { count += 7; } } enum Early implements Adds { ONE; static { ONE.add(); } } | Early.ONE.ordinal() + ++count - 7
          an interface that reads          | false | static Node known; static int count; interface Late { String ID = known == null ? "" : known.id(); } | (known = node) != null && Late.ID.equals(node.id()) ? ++count : 0
          a holder that needs its node     | false | static Node known; static int count; static class Late { static final String ID = known.id(); } | (known = node) != null && Late.ID.equals(node.id()) ? ++count : 0
          a holder that waits for its node | false | static final CompletableFuture<Node> KNOWN = new CompletableFuture<>(); static int count; static class Late { static final String ID = KNOWN.join().id(); } | (KNOWN.complete(node) ? 0 : 0) + (Late.ID.equals(node.id()) ? ++count : 0)
          an initializer that prints       | false | static int count; static { System.err.println("begins"); } | ++count
          an object without a constructor  | false | static int count; static class Saved implements java.io.Serializable { private static final long serialVersionUID = 1L; static final int[] ONE = {1}; int one() { return ONE[0]; } } static int one() { try (var in = new java.io.ObjectInputStream(new java.io.ByteArrayInputStream(Base64.getDecoder().decode("rO0ABXNyAApNaW5lJFNhdmVkAAAAAAAAAAECAAB4cA==")))) { return ((Saved) in.readObject()).one(); } catch (Exception e) { return 0; } } | count += one()
          a reference to forName           | false | static int count; static class Far { static { count += 7; } } interface Finds { Object find(String name) throws Exception; } static int next() { try { Finds finds = Class::forName; finds.find("Mine$Far"); return ++count; } catch (Exception e) { return 0; } } | next() - 7
          a charset's name                 | true  | static int count; static final String NAME = java.nio.charset.Charset.forName("UTF-8").name(); | ++count
          """)
  void if_pooled_classes_are_in_doubt_each_node_gets_a_class_loader(
      String name, boolean isFast, String members, String next) throws Exception {
    nothing_leaks_between_nodes_lives_runs_or_threads(name, isFast, members, next);
  }

  @Test
  void a_seed_gives_the_same_as_with_a_class_loader_for_each_node() throws Exception {
    String members =
        "static final Object LOCK = new Object(); static class Late { static Object last = new Object(); }";
    String logs =
        "node.log(LOCK.hashCode() + \" \" + new Object().hashCode() + \" \" + Late.last.hashCode());";
    LoadedProgram program = Source.load(directory, Source.program(logs, members));
    Reference.assertSameBytes(program);
    assertThat(program.isPooled()).isTrue();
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
    Reference.assertSameBytes(LoadedProgram.load(compiled));
    RewrittenProgram program = RewrittenProgram.of(compiled, List.of());
    assertThat(Races.find(program).races()).isEmpty();
    assertThat(Interleavings.find(program, Sharing.PEERS, false).found()).isEmpty();
  }

  private static Scenario crashes(long seed) {
    return ScenarioBuilder.of(Challenge.CRASH).nodes(3).seconds(3).interval(0.5).seed(seed).build();
  }
}
