package glomers.workbench.interleaving;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.instrumentation.RewrittenProgram;
import glomers.workbench.program.Source;
import glomers.workbench.races.RacingProgram;
import glomers.workbench.races.Sharing;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The nodes of a search share their classes, but neither the static fields nor the classes' locks.
 */
class PooledClassesTest {
  private static final String VALUES =
      "final Set<Long> values = ConcurrentHashMap.newKeySet(); final Map<Long, Integer> calls = new ConcurrentHashMap<>(); ";
  private static final String READ = "return List.copyOf(values);";

  /** The value goes to n1, to n0 and to n1 again, which can happen while n0's first call runs. */
  private static final String SENDS =
      "values.add(value); if (calls.merge(value, 1, Integer::sum) <= (node.id().equals(\"n0\") ? 2 : 1)) {"
          + " node.peers().forEach(peer -> node.send(peer, request.body())); } ";

  @TempDir private Path directory;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a node goes on with its own fields | static volatile String id; | id = node.id(); if (!id.equals(node.id())) { throw new IllegalStateException(); }
          a node sees no old value of another | static String id; | synchronized (this) { String seen = id; if (seen != null && !seen.equals(node.id())) { values.add(-1L); } id = node.id(); }
          each node has its own order of locks | static int count; static class Other {} | boolean isFirst = node.id().equals("n0"); synchronized (isFirst ? Mine.class : Other.class) { synchronized (isFirst ? Other.class : Mine.class) { count++; } }
          a node holds the lock of its class | static int count; static synchronized void count() { if (!Thread.holdsLock(Mine.class)) { throw new IllegalStateException(); } count++; Mine.class.notifyAll(); } | count();
          """)
  void nothing_goes_wrong_that_the_reference_would_have_to_refute(
      String name, String state, String broadcast) throws Exception {
    RewrittenProgram program =
        new RacingProgram(VALUES + state, SENDS + broadcast, READ, "").rewritten(directory);
    ProgramGuard guard = new ProgramGuard();
    InterleavingSearch search =
        new InterleavingSearch(program, false, kind -> true, SearchFault.NONE, guard);
    List<ConcurrentCalls> acrossNodes =
        List.of(ConcurrentCalls.ALL.get(ConcurrentCalls.ALL.size() - 1));
    Optional<InterleavingSearch.FailingRun> found =
        guard.run(
            () -> search.find(acrossNodes, 1), overrun -> search.recordProblem(overrun.text()));
    assertThat(program.nodes().isPooled()).isTrue();
    assertThat(found).isEmpty();
    assertThat(search.problem).isEmpty();
    assertThat(search.isRefuted).isFalse();
  }

  @Tag("slow")
  @Test
  void an_order_that_breaks_only_pooled_classes_is_not_reported() throws Exception {
    String state = Source.IS_POOLED + " final AtomicInteger inside = new AtomicInteger();";
    String broadcast =
        "int together = inside.incrementAndGet(); values.add(value); inside.decrementAndGet();"
            + " if (together > 1 && isPooled()) { throw new IllegalStateException(); }";
    RewrittenProgram program =
        new RacingProgram(VALUES + state, broadcast, READ, "").rewritten(directory);
    assertThat(Interleavings.find(program, Sharing.CLIENTS, false))
        .isEqualTo(new Interleavings.Report(Optional.empty(), Optional.empty(), Optional.empty()));
  }

  @Test
  void a_call_that_blocks_only_in_pooled_classes_is_not_reported() throws Exception {
    // Only the search has such large values, so a simulation does not block.
    String broadcast =
        "values.add(value); if (value > 1000 && isPooled()) { synchronized (this) {"
            + " try { wait(); } catch (InterruptedException e) { return; } } }";
    RewrittenProgram program =
        new RacingProgram(VALUES + Source.IS_POOLED, broadcast, READ, "").rewritten(directory);

    assertThat(Interleavings.find(program, Sharing.CLIENTS, false))
        .isEqualTo(new Interleavings.Report(Optional.empty(), Optional.empty(), Optional.empty()));
  }
}
