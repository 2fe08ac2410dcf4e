package glomers.workbench.program;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.workbench.run.TestRuns;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledOperation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The orders that a JVM chooses by itself. */
class SeededOrdersTest {
  private static final String MEMBERS =
      """
      static final Set<String> CONSTANT = Set.of("a", "b", "c", "d", "e");
      static final List<String> FIXED = List.copyOf(CONSTANT);
      static final Object LOCK = new Object();
      static class Plain {}
      static java.util.stream.Stream<String> five() { return FIXED.stream(); }
      """;

  private static final String LOGS =
      """
      node.log("" + CONSTANT);
      node.log("" + Set.copyOf(FIXED));
      node.log("" + Optional.of(FIXED).map(Set::copyOf).get());
      node.log("" + Map.of(1, 1, 2, 2, 3, 3, 4, 4, 5, 5).keySet());
      node.log("" + Map.copyOf(new TreeMap<>(Map.ofEntries(Map.entry(1, 1), Map.entry(2, 2), Map.entry(3, 3)))));
      node.log("" + five().collect(java.util.stream.Collectors.toUnmodifiableSet()));
      node.log("" + five().collect(java.util.stream.Collectors.toUnmodifiableMap(s -> s, s -> 0)));
      node.log(new Plain() + " " + new Object().hashCode() + " " + System.identityHashCode(this));
      node.log(FIXED + " " + LOCK.hashCode());
      """;

  @TempDir private Path directory;

  @Test
  void the_seed_decides_them_whichever_run_is_first() throws Exception {
    Compilation.Compiled compiled =
        (Compilation.Compiled) Source.compile(directory, Source.program(LOGS, MEMBERS));
    LoadedProgram one = LoadedProgram.load(compiled);
    LoadedProgram other = LoadedProgram.load(compiled);
    List<String> first = log(one, 1);
    List<String> second = log(other, 2);
    assertThat(log(other, 1)).isEqualTo(first);
    assertThat(log(one, 2)).isEqualTo(second);
    for (int line = 0; line < 8; line++) {
      assertThat(first.get(line)).isNotEqualTo(second.get(line));
    }
    assertThat(one.get().getClass()).as("constants are shared").isSameAs(one.get().getClass());
    assertThat(compiled.warnings()).isEmpty();
  }

  @Test
  void the_collections_refuse_what_those_of_the_jdk_refuse() throws Exception {
    String tries =
        """
        List<Runnable> tries = List.of(
            () -> Set.of(1, 1), () -> Map.of(1, 1, 1, 2), () -> Set.of(1, null),
            () -> Set.of(1, 2).contains(null), () -> Set.of(1, 2).remove(3), () -> Map.of(1, 1).clear(),
            () -> java.util.stream.Stream.of(1, 1).collect(java.util.stream.Collectors.toUnmodifiableMap(i -> i, i -> i)));
        for (Runnable one : tries) {
          try { one.run(); } catch (RuntimeException e) { node.log(e.getClass().getSimpleName()); }
        }
        """;
    assertThat(log(Source.load(directory, Source.program(tries, "")), 0))
        .containsExactly(
            "IllegalArgumentException",
            "IllegalArgumentException",
            "NullPointerException",
            "NullPointerException",
            "UnsupportedOperationException",
            "UnsupportedOperationException",
            "IllegalStateException");
  }

  @Test
  void a_warning_names_each_table_whose_order_no_seed_decides() throws Exception {
    String members =
        """
        enum Lane { A } record Key(Lane lane) {} record Job(String peer, List<Long> values) {} class Plain {}
        Set<Lane> a = new HashSet<>(); // warns
        Map<Key, Long> b = new ConcurrentHashMap<>(); // warns
        Set<long[]> c = ConcurrentHashMap.newKeySet(); // warns
        Set<Environment.Timer> d = new HashSet<>(); // warns
        Set<Lane> e = a.stream().collect(java.util.stream.Collectors.toSet()); // warns
        Map<String, Long> f = new IdentityHashMap<>(); // warns
        Set<Lane> g = new LinkedHashSet<>();
        Map<String, Lane> h = new HashMap<>();
        Set<Job> i = new HashSet<>();
        Set<Plain> j = new HashSet<>();
        Set<Request<Broadcast>> k = new HashSet<>();
        Map<Object, Long> l = new HashMap<>();
        """;
    String loops =
        """
        b.keySet(); new ArrayList<>(c); List.copyOf(d); e.iterator();
        f.forEach((x, y) -> {}); g.stream(); h.values(); i.stream(); j.stream(); k.stream(); l.values();
        """;
    assertWarnings(Source.program(loops, members));
  }

  @Test
  void a_table_that_nothing_loops_over_gets_no_warning() throws Exception {
    String members =
        """
        enum Lane { A } record Key(Lane lane) {} record Job(Lane lane) {}
        Set<Lane> asked = new HashSet<>();
        Set<Lane> looped = new HashSet<>(); // warns
        Set<Key> open = ConcurrentHashMap.newKeySet();
        List<Key> keys = List.of();
        Map<String, Set<Job>> jobs = new HashMap<>();
        Set<Job> of(String peer) { return jobs.computeIfAbsent(peer, p -> new HashSet<>()); } // warns
        """;
    String uses =
        """
        asked.add(Lane.A); open.remove(null); keys.forEach(open::contains);
        for (Lane lane : looped) { of("n1").forEach(job -> {}); }
        """;
    assertWarnings(Source.program(uses, members));
  }

  private void assertWarnings(String text) throws Exception {
    List<String> lines = text.lines().toList();
    assertThat(((Compilation.Compiled) Source.compile(directory, text)).warnings())
        .map(warning -> lines.get(Integer.parseInt(warning.split("[: ]", 3)[1]) - 1))
        .isEqualTo(lines.stream().filter(line -> line.endsWith("// warns")).toList());
  }

  @Test
  void the_collections_can_be_serialized() throws Exception {
    String copies =
        """
        for (Object one : List.of(Set.copyOf(values), Set.of(1, 2), Map.of(1, 2, 3, 4))) {
          var bytes = new java.io.ByteArrayOutputStream();
          try (var out = new java.io.ObjectOutputStream(bytes)) {
            out.writeObject(one);
            var in = new java.io.ObjectInputStream(new java.io.ByteArrayInputStream(bytes.toByteArray()));
            node.log("" + in.readObject().equals(one));
          } catch (Exception e) { node.log("" + e); }
        }
        """;
    assertThat(log(Source.load(directory, Source.program(copies, "")), 0))
        .containsExactly("true", "true", "true");
  }

  private static List<String> log(Supplier<NodeProgram> program, long seed) {
    List<String> lines = new ArrayList<>();
    Schedule once = Schedule.of(List.of(ScheduledOperation.broadcast(0, "n0", 1)), List.of());
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3A).seconds(1).schedule(once).seed(seed).build();
    TestRuns.logged(scenario, program, (node, now, text) -> lines.add(text));
    return lines;
  }
}
