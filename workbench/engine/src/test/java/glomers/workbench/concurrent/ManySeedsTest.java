package glomers.workbench.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.run.Simulation;
import glomers.workbench.run.Sweep;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.SeedRange;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Simulations with threads neither disturb each other nor leave anything behind. */
@NeedsThreads
class ManySeedsTest {
  @TempDir private Path directory;

  /**
   * The lock of a logger's handler stands for the locks that simulations share, such as Jackson's.
   */
  @Tag("slow")
  @Test
  void a_seed_gives_the_same_log_alone_and_beside_others() throws Exception {
    String code =
        """
        var shared = java.util.logging.Logger.getGlobal().getParent().getHandlers()[0];
        for (int i = 0; i < 20; i++) go(() -> {
          for (int j = 0; j < 20; j++) { shared.flush(); say(Math.random()); Thread.sleep(1); }
        });
        """;
    LoadedProgram program = Snippets.inThread(directory, code, "");
    LongFunction<String> log = seed -> ConcurrentJavaTest.log(program, scenario(seed));

    List<String> together = new ArrayList<>();
    Sweep.runWhile(SeedRange.count(100), log, together::add);

    assertThat(together).isEqualTo(LongStream.range(0, 100).mapToObj(log).toList());
  }

  @Tag("slow")
  @Test
  void the_threads_of_an_ended_run_are_collected_with_their_program() throws Exception {
    String code =
        "Executors.newScheduledThreadPool(1).submit(() -> say(1)); new LinkedBlockingQueue<>().poll(1, DAYS);";
    LoadedProgram program = Snippets.inThread(directory, code, "");
    ReferenceQueue<NodeProgram> collected = new ReferenceQueue<>();
    List<WeakReference<NodeProgram>> made = new ArrayList<>();

    Simulation.run(
        scenario(0),
        ThreadUse.wrap(
            program,
            node -> {
              made.add(new WeakReference<>(node, collected));
              return node;
            }));
    for (int tries = 0; tries < 50 && !made.getFirst().refersTo(null); tries++) {
      System.gc();
      collected.remove(100);
    }

    assertThat(made).singleElement().matches(node -> node.refersTo(null));
  }

  private static Scenario scenario(long seed) {
    return ScenarioBuilder.of(Challenge.C3A).seconds(1).seed(seed).build();
  }
}
