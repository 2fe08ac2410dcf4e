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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The race detector on the threads that a program starts. Each use of {@code list} changes it. */
@NeedsThreads
class ProgramThreadsTest {
  private static final String MEMBERS =
      "final List<Integer> list = new ArrayList<>(); void use() { list.add(1); }"
          + " record Frozen(int n) {} Frozen frozen; static class Base { int n = 1; } Base open;";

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
        "var own = new ArrayList<>(List.of(0, 0)); go(() -> own.set(0, 1)); own.set(1, own.get(1));",
        "var p = (ThreadPoolExecutor) Executors.newFixedThreadPool(1); p.prestartCoreThread(); Thread.sleep(1); use(); p.getQueue().put(this::use);",
        "var own = new ArrayList<>(); own.add(1); go(() -> own.add(2)).join(); own.add(3);",
        "var all = Collections.synchronizedList(list); go(() -> { Thread.sleep(1); all.add(2); }); all.add(1); synchronized (all) { for (int i : all) Thread.sleep(5); }",
        "go(() -> { if (frozen == null) frozen = new Frozen(1); }); if (frozen == null) frozen = new Frozen(1);",
        "ForkJoinTask.invokeAll(ForkJoinTask.adapt(this::use), ForkJoinTask.adapt(() -> {})); use();",
        "var p = new ThreadPoolExecutor(0, 1, 1, MILLISECONDS, new LinkedBlockingQueue<>()); p.execute(this::use); Thread.sleep(9); p.execute(this::use);",
        "var q = new SynchronousQueue<Integer>(); go(() -> { Thread.sleep(1); q.take(); use(); }); use(); q.put(1);",
        "go(() -> { synchronized (this) { use(); notify(); } }); synchronized (this) { use(); wait(); use(); }",
        "var l = new ReentrantLock(); var c = l.newCondition(); go(() -> { l.lock(); c.signal(); use(); l.unlock(); }); l.lock(); use(); c.await(); use(); l.unlock();"
      })
  void a_correct_hand_over_is_no_race(String code) throws Exception {
    Races.Report report = find(code);

    assertThat(report.races()).isEmpty();
    assertThat(report.problem().or(report::limit)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "go(this::use); use();",
        "use(); go(() -> list.set(0, 2)); list.get(0);",
        "use(); go(() -> list.set(0, 2)); list.contains(2);",
        "go(this::use); Thread.sleep(100); use();",
        "go(() -> { Thread.sleep(5); use(); }); Thread.sleep(1); use(); Thread.sleep(1);",
        "var p = Executors.newVirtualThreadPerTaskExecutor(); p.execute(this::use); Thread.sleep(1); p.execute(this::use);",
        "var p = Executors.newCachedThreadPool(); p.execute(this::use); Thread.sleep(1); p.execute(this::use);",
        "Executors.newScheduledThreadPool(1).schedule(this::use, 1, SECONDS); use();",
        "go(() -> { synchronized (this) { use(); } }); synchronized (list) { use(); }"
      })
  void a_missing_hand_over_is_a_race(String code) throws Exception {
    assertThat(find(code).races())
        .singleElement()
        .satisfies(race -> assertThat(race.text()).contains("`list`"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          var own = new HashSet<>(); go(() -> own.add(1)); own.size();  | A HashSet that is first used at Mine.java:8 is changed
          int[] own = {0}; go(() -> own[0]++); own[0]++;                | An int[] that is first used at Mine.java:8 is changed
          go(() -> open = new Base() {}); say(open == null);            | Unless the field is `volatile`
          """)
  void state_is_shared_without_a_field_and_through_an_unsafe_one(String code, String words)
      throws Exception {
    assertThat(find(code).races())
        .singleElement()
        .satisfies(race -> assertThat(race.text()).contains(words));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          while (true) go(() -> {}).join();      | after the program had used 2000 threads
          while (true) LockSupport.parkNanos(1); | after the program had run 20000 handlers
          """)
  void a_run_that_stops_early_says_so(String code, String words) throws Exception {
    Races.Report report = find(code);

    assertThat(report.limit()).hasValueSatisfying(it -> assertThat(it).contains(words));
    assertThat(report.problem()).isEmpty();
  }

  private Races.Report find(String code) throws Exception {
    LoadedProgram program = Snippets.inThread(directory, code, MEMBERS);
    return Races.find(RewrittenProgram.of(program.compiled(), List.of()));
  }
}
