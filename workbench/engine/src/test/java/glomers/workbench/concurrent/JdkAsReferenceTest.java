package glomers.workbench.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import glomers.common.testing.TestNode;
import glomers.workbench.cluster.SimulatedTestNode;
import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.Source;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs each snippet of {@code snippets.txt} on real threads and in a simulation, and compares what
 * it says. A snippet says only what Java promises, however slow the machine is.
 */
@NeedsThreads
class JdkAsReferenceTest {
  private static final String PROGRAM =
      """
      import module java.base; import glomers.common.node.*;
      import static java.util.concurrent.TimeUnit.*;
      public class Mine implements NodeProgram, BiFunction<Integer, Consumer<String>, Thread> {
        Consumer<String> out;
        public String name() { return "mine"; }
        public void start(Node node, List<String> args) { apply(Integer.valueOf(args.getFirst()), node::log); }
        public Thread apply(Integer number, Consumer<String> out) {
          this.out = out;
          return Thread.ofPlatform().daemon().start(() -> tries(() -> { run(number); say("done"); }));
        }
        void run(int number) throws Exception { switch (number) { CASES } }

        interface Code { void run() throws Exception; }
        record Due(long nanos) implements Delayed {
          public long getDelay(TimeUnit unit) { return nanos; }
          public int compareTo(Delayed other) { return 0; }
        }
        void say(Object... all) { out.accept(Arrays.toString(all)); }
        void tries(Code code) {
          try { code.run(); say("returns"); }
          catch (NullPointerException | ClassCastException | IllegalThreadStateException e) { say(e.getClass()); }
          catch (Exception e) { say(e.getClass(), e.getMessage()); }
        }
        static Runnable safe(Code code) { return () -> { try { code.run(); } catch (Exception e) { throw new IllegalStateException(e); } }; }
        static Thread go(Code code) { return Thread.ofPlatform().start(safe(code)); }
        static TimerTask task(Code code) { return new TimerTask() { public void run() { safe(code).run(); } }; }
        static void reach(Thread thread, Thread.State state) throws Exception { while (thread.getState() != state) Thread.sleep(1); }
      }
      """;

  @TestFactory
  Stream<DynamicTest> a_simulation_says_what_the_jdk_says(@TempDir Path directory)
      throws Exception {
    List<String> snippets = snippets();
    String cases =
        IntStream.range(0, snippets.size())
            .mapToObj(i -> "case " + i + " -> {\n" + snippets.get(i) + "\n}\n")
            .collect(Collectors.joining());
    Compiled compiled = Source.compiled(Source.project(directory, PROGRAM.replace("CASES", cases)));
    assertThat(compiled.notSimulated()).isEmpty();
    LoadedProgram simulated = LoadedProgram.load(compiled);
    Class<?> real = Snippets.unchanged(compiled).loadClass("Mine");

    return IntStream.range(0, snippets.size())
        .mapToObj(i ->
            dynamicTest(
                snippets.get(i).lines().findFirst().orElseThrow().substring("// ".length()),
                () ->
                    assertThat(inSimulation(simulated, i))
                        .as(snippets.get(i))
                        .isEqualTo(onRealThreads(real, i))
                        .contains("[done]")));
  }

  private static List<String> inSimulation(LoadedProgram program, int number) {
    TestNode node =
        SimulatedTestNode.start(program, null, "n0", List.of("n0"), List.of("" + number));
    node.advance(Duration.ofSeconds(5));
    return node.environment().log();
  }

  @SuppressWarnings("unchecked")
  private static List<String> onRealThreads(Class<?> type, int number) throws Exception {
    List<String> said = new CopyOnWriteArrayList<>();
    Object program = type.getConstructor().newInstance();
    ((BiFunction<Integer, Consumer<String>, Thread>) program).apply(number, said::add).join();
    return said;
  }

  private static List<String> snippets() throws Exception {
    try (InputStream in =
        JdkAsReferenceTest.class.getResourceAsStream("/concurrent/snippets.txt")) {
      return List.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\r?\n\r?\n"));
    }
  }
}
