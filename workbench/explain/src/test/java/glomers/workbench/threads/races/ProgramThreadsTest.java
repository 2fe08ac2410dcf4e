package glomers.workbench.threads.races;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.concurrent.NeedsThreads;
import glomers.workbench.concurrent.Snippets;
import glomers.workbench.instrumentation.RewrittenProgram;
import glomers.workbench.program.LoadedProgram;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The race detector on the threads that a program starts. Each use of {@code list} changes it. */
@NeedsThreads
class ProgramThreadsTest {
  private static final String MEMBERS =
      "final List<Integer> list = new ArrayList<>(); void use() { list.add(1); }";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "use(); go(this::use).join(); use();",
        "var t = go(this::use); while (t.isAlive()) Thread.sleep(1); use();",
        "var t = go(() -> { try { DAYS.sleep(1); } catch (InterruptedException e) { use(); } }); Thread.sleep(1); use(); t.interrupt();",
        "var p = Executors.newSingleThreadExecutor(); use(); p.execute(this::use); Thread.sleep(1); p.submit(this::use).get(); use();",
        "var p = Executors.newFixedThreadPool(1); p.execute(() -> {}); Thread.sleep(1); use(); CompletableFuture.runAsync(this::use, p).join(); use();",
        "try (var p = Executors.newCachedThreadPool()) { p.execute(this::use); } use();",
        "var task = new FutureTask<>(this::use, 1); new Thread(task).start(); Thread.sleep(1); task.get(); use();",
        "var p = Executors.newScheduledThreadPool(3); p.execute(() -> {}); Thread.sleep(1); use(); p.scheduleAtFixedRate(this::use, 1, 900, MILLISECONDS);",
        "use(); CompletableFuture.runAsync(this::use, CompletableFuture.delayedExecutor(1, SECONDS)).thenRunAsync(this::use);",
        "var q = new SynchronousQueue<Integer>(); go(() -> { Thread.sleep(1); q.take(); use(); }); use(); q.put(1);",
        "go(() -> { synchronized (this) { use(); notify(); } }); synchronized (this) { use(); wait(); use(); }",
        "var l = new ReentrantLock(); var c = l.newCondition(); go(() -> { l.lock(); c.signal(); use(); l.unlock(); }); l.lock(); use(); c.await(); use(); l.unlock();"
      })
  void a_correct_hand_over_is_no_race(String code) throws Exception {
    Races.Report report = find(code);

    assertThat(report.races()).isEmpty();
    assertThat(report.problem()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "go(this::use); use();",
        "go(this::use); Thread.sleep(100); use();",
        "go(() -> { Thread.sleep(5); use(); }); Thread.sleep(1); use(); Thread.sleep(1);",
        "var p = Executors.newVirtualThreadPerTaskExecutor(); p.execute(this::use); Thread.sleep(1); p.execute(this::use);",
        "Executors.newScheduledThreadPool(1).schedule(this::use, 1, SECONDS); use();",
        "go(() -> { synchronized (this) { use(); } }); synchronized (list) { use(); }"
      })
  void a_missing_hand_over_is_a_race(String code) throws Exception {
    assertThat(find(code).races())
        .singleElement()
        .satisfies(race -> assertThat(race.text()).contains("`list`"));
  }

  private Races.Report find(String code) throws Exception {
    LoadedProgram program = Snippets.inThread(directory, code, MEMBERS);
    return Races.find(RewrittenProgram.of(program.compiled(), List.of()));
  }
}
