package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.UserException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A heap in which each collection frees a little, so that the JVM itself throws no error. */
@Tag("slow")
class FullHeapTest {
  /** Fills a percentage of the heap, and then makes garbage. */
  private static final String PROGRAM =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body.*;
      import java.util.*;
      public final class Mine implements NodeProgram {
        private final List<byte[]> kept = new ArrayList<>(10_000);
        private final List<Long> values = new Vector<>();
        private volatile byte[] garbage;
        public String name() { return "mine"; }
        // By reflection, because a simulation refuses these methods.
        private static long memory(String kind) {
          try { return (long) Runtime.class.getMethod(kind + "Memory").invoke(Runtime.getRuntime()); }
          catch (ReflectiveOperationException e) { throw new IllegalStateException(e); }
        }
        public void start(Node node, List<String> args) {
          node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
          node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
          node.on(Broadcast.class, request -> {
            values.add(request.body().message());
            if (values.size() == 60) {
              System.gc();
              long room = memory("max") * %s / 100 - memory("total") + memory("free");
              while (kept.size() < room >> 16) kept.add(new byte[1 << 16]);
              for (int i = 0; i < 10_000; i++) garbage = new byte[50_000];
              kept.clear();
            }
            node.reply(request, new BroadcastOk());
          });
        }
      }
      """;

  @TempDir private Path directory;

  @Test
  void a_simulation_ends_and_names_a_larger_heap() throws Exception {
    CommandLineRun run = run(97, "simulate mine --challenge 3a --seed 17");
    assertThat(run.err())
        .contains("out of memory with seed 17", "set GLOMERS_HEAP, for example to 1g.");
    assertThat(run.status()).isEqualTo(UserException.INTERNAL_ERROR);
  }

  @Test
  void a_run_that_fits_is_not_stopped() throws Exception {
    assertThat(run(80, "simulate mine --challenge 3a").status()).isZero();
  }

  @Test
  void in_learn_only_the_step_fails() throws Exception {
    CommandLineRun run = run(97, "learn mine --challenge 3a --once --skip concurrent");
    assertThat(run.out())
        .contains("fails   solves challenge 3a", "GLOMERS_HEAP")
        .doesNotContain("to repeat it");
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void the_static_fields_of_a_dropped_run_are_freed() throws Exception {
    assertVerdictSurvives("for (int j = 0; j < 1_000; j++) LEAK.add(new long[20]);");
  }

  @Test
  void a_run_that_takes_the_last_byte_can_still_be_dropped() throws Exception {
    assertVerdictSurvives(
        """
        for (int size = 1 << 20; ; size /= 8) {
          try {
            while (true) LEAK.add(new long[size]);
          } catch (OutOfMemoryError e) {
            if (size == 0) throw e;
          }
        }
        """);
  }

  /** The leak begins after the test, in the run that tells late values from lost ones. */
  private void assertVerdictSurvives(String leak) throws Exception {
    String start =
        """
        record Gossip(long value) implements glomers.common.protocol.Body {}
        static final List<long[]> LEAK = new LinkedList<>();
        public void start(Node node, List<String> args) {
          node.on(Gossip.class, request -> {});
          for (int i = 0; i < 2_000; i++) node.runLater(java.time.Duration.ofSeconds(45), () -> {
            %s
          });
        """
            .formatted(leak);
    String source = PROGRAM.formatted(0).replaceFirst("public void start.*", start);
    CommandLineRun run = run(source, "simulate mine --challenge 3b --seed 1");
    assertThat(run.status()).as(run.err()).isEqualTo(1);
  }

  private CommandLineRun run(int percentKept, String command) throws Exception {
    return run(PROGRAM.formatted(percentKept), command);
  }

  private CommandLineRun run(String source, String command) throws Exception {
    Path project = Files.createDirectory(directory.resolve("mine"));
    Files.writeString(project.resolve("Mine.java"), source);
    List<String> options =
        List.of(
            "-Xmx200m",
            "-XX:+UseSerialGC",
            "-XX:ActiveProcessorCount=1",
            "-XX:SoftRefLRUPolicyMSPerMB=20");
    return CommandLineRun.ofProcess(directory, Map.of(), options, command.split(" ", -1));
  }
}
