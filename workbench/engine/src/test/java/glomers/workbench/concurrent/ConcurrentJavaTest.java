package glomers.workbench.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.Source;
import glomers.workbench.run.TestRuns;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The JDK's threads, waits, clocks and random numbers behave in virtual time as they really do. */
@NeedsThreads
class ConcurrentJavaTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Thread.sleep(70); SECONDS.sleep(1); Thread.sleep(Duration.ofMillis(5)); LockSupport.parkNanos(2_000_000); say("up"); | 1077 up
          var t = new Thread() { public void run() { safe(() -> sleep(30)).run(); } }; t.start(); say(t.isAlive()); t.join(10); say(t.isAlive()); t.join(); say(t.isAlive()); | 0 true, 10 true, 30 false
          Function<Runnable, Thread> make = Thread::new; List.of(make.apply(() -> say("runs"))).forEach(Thread::start); | 0 runs
          Thread.ofPlatform().name("p").start(() -> say(Thread.currentThread().getName() + Thread.currentThread().isVirtual())); | 0 pfalse
          var t = go(() -> { try { Thread.sleep(900); } catch (InterruptedException e) { say("interrupted"); } }); Thread.sleep(20); t.interrupt(); | 20 interrupted
          var t = go(() -> { try { new CountDownLatch(1).await(1, SECONDS); } catch (InterruptedException e) { say("interrupted"); } }); Thread.sleep(20); t.interrupt(); | 20 interrupted
          var q = new ArrayBlockingQueue<Integer>(1); say(q.poll(10, MILLISECONDS)); q.put(1); say(q.offer(2, 5, MILLISECONDS)); say(q.poll(1, SECONDS) + " " + Thread.interrupted()); | 10 null, 15 false, 15 1 false
          var s = new Semaphore(0); say(s.tryAcquire(8, MILLISECONDS)); go(s::release); say(s.tryAcquire(1, SECONDS)); | 8 false, 8 true
          var l = new ReentrantLock(); var c = l.newCondition(); l.lock(); go(() -> say(l.tryLock(3, MILLISECONDS))); Thread.sleep(5); say(c.await(5, MILLISECONDS) + " " + l.isHeldByCurrentThread()); | 3 false, 10 false true
          synchronized (this) { go(() -> { synchronized (this) { say("enters"); } }); Thread.sleep(9); wait(6); say(Thread.holdsLock(this)); } | 9 enters, 15 true
          go(() -> { Thread.sleep(4); synchronized (this) { super.notifyAll(); } }); synchronized (this) { synchronized (this) { wait(); } say(Thread.holdsLock(this)); } | 4 true
          try { new CompletableFuture<>().get(7, MILLISECONDS); } catch (TimeoutException e) { say("late"); } | 7 late
          say(new CompletableFuture<>().completeOnTimeout("default", 3, MILLISECONDS).join()); say(new CompletableFuture<>().orTimeout(4, MILLISECONDS).exceptionally(e -> e.getClass().getSimpleName()).get()); | 3 default, 7 TimeoutException
          say(CompletableFuture.supplyAsync(() -> 1, CompletableFuture.delayedExecutor(6, MILLISECONDS)).thenApplyAsync(n -> n + 1).join()); | 6 2
          for (int i = 0; i < 2; i++) CompletableFuture.runAsync(safe(() -> { Thread.sleep(10); say("slept"); })); | 10 slept, 20 slept
          var f = new CompletableFuture<Integer>(); CompletableFuture.runAsync(() -> say(f.join())); CompletableFuture.runAsync(() -> f.complete(5)); | 0 5
          try (var p = Executors.newFixedThreadPool(2)) { for (int i = 0; i < 3; i++) p.execute(safe(() -> Thread.sleep(10))); } say("closed"); | 20 closed
          try (var p = Executors.newVirtualThreadPerTaskExecutor()) { for (int i = 0; i < 3; i++) p.execute(safe(() -> Thread.sleep(10))); } say("closed"); | 10 closed
          var f = Executors.newCachedThreadPool().submit(() -> { try { Thread.sleep(900); } catch (InterruptedException e) { say("cancelled"); } }); Thread.sleep(3); f.cancel(true); | 3 cancelled
          var p = new ThreadPoolExecutor(1, 1, 1, SECONDS, new ArrayBlockingQueue<>(1), new ThreadPoolExecutor.DiscardPolicy()); for (int i : List.of(1, 2, 3)) p.execute(() -> say(i)); | 0 1, 0 2
          var f = Executors.newScheduledThreadPool(1).scheduleAtFixedRate(safe(() -> { say("rate"); Thread.sleep(4); }), 5, 10, MILLISECONDS); Thread.sleep(22); f.cancel(false); | 5 rate, 15 rate
          var p = new ScheduledThreadPoolExecutor(1); p.scheduleWithFixedDelay(safe(() -> { say("delay"); Thread.sleep(4); }), 5, 10, MILLISECONDS); Thread.sleep(25); p.shutdownNow(); | 5 delay, 19 delay
          var p = Executors.newSingleThreadScheduledExecutor(); p.schedule(() -> say("due"), 8, MILLISECONDS); p.shutdown(); say(p.awaitTermination(1, SECONDS)); | 8 due, 8 true
          new Timer(true).schedule(new TimerTask() { int runs; public void run() { say(++runs); if (runs == 2) cancel(); } }, 5, 10); | 5 1, 15 2
          var q = new DelayQueue<Due>(); q.add(new Due(System.nanoTime() + 50_500_000)); say(q.poll(10, MILLISECONDS)); q.take(); say("due"); | 10 null, 50 due
          var t = new Thread(() -> { throw new java.lang.Error("boom"); }); t.setUncaughtExceptionHandler((_, e) -> say(e.getMessage())); t.start(); | 0 boom
          long millis = System.currentTimeMillis(); var then = Instant.now(); Thread.sleep(250); say(new Date().getTime() - millis + " " + Duration.between(then, Clock.systemUTC().instant()) + " " + LocalTime.now()); | 250 250 PT0.25S 00:00:00.250
          var t = Thread.currentThread(); Thread.setDefaultUncaughtExceptionHandler((_, e) -> say(e.getMessage())); t.getUncaughtExceptionHandler().uncaughtException(t, new Exception("boom")); | 0 boom
          say(Runtime.getRuntime().availableProcessors() + " " + ZoneId.systemDefault()); | 0 2 Z
          say(System.nanoTime() < System.nanoTime()); say(new Random(42).nextInt() + " " + UUID.randomUUID().version()); | 0 true, 0 -1170105035 4
          """)
  void the_code_logs_this(String code, String expected) throws Exception {
    String due =
        "record Due(long at) implements Delayed { public int compareTo(Delayed other) { return 0; }"
            + " public long getDelay(TimeUnit unit) { return unit.convert(at - System.nanoTime(), NANOSECONDS); } }";

    assertThat(log(Snippets.inThread(directory, code, due), scenario(0))).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "go(() -> say(1)); go(() -> say(2));",
        "for (int i : List.of(1, 2)) { go(() -> { synchronized (this) { wait(); } say(i); }); Thread.sleep(1); } synchronized (this) { notify(); }",
        "synchronized (this) { for (int i : List.of(1, 2)) { go(() -> { synchronized (this) { say(i); } }); Thread.sleep(1); } }"
      })
  void the_seed_chooses_where_java_promises_no_order(String code) throws Exception {
    LoadedProgram program = Snippets.inThread(directory, code, "");

    assertThat(LongStream.range(0, 12).mapToObj(seed -> log(program, scenario(seed))).distinct())
        .hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Math.random()",
        "StrictMath.random()",
        "new Random().nextLong()",
        "((Random) ThreadLocalRandom.current()).nextLong()",
        "UUID.randomUUID()",
        "RandomGenerator.getDefault().nextLong()",
        "Stream.generate(Math::random).findFirst().get()",
        "shuffled()",
        "SHARED.nextLong()"
      })
  void each_node_draws_its_own_numbers_from_the_seed(String draw) throws Exception {
    String members =
        "Object shuffled() { var all = new ArrayList<>(IntStream.range(0, 20).boxed().toList()); Collections.shuffle(all); return all.hashCode(); }"
            + (draw.contains("SHARED") ? "static final Random SHARED = new Random();" : "");
    LoadedProgram program = Snippets.inThread(directory, "say(" + draw + ");", members);
    Scenario two = ScenarioBuilder.of(scenario(1)).nodes(2).build();

    String log = log(program, two);
    assertThat(log.split(", ")).hasSize(2).doesNotHaveDuplicates();
    assertThat(log(program, two)).isEqualTo(log);
    assertThat(log(program, two.withSeed(2))).isNotEqualTo(log);
  }

  @Test
  void the_jdks_numbers_leave_those_of_the_node_alone() throws Exception {
    String draws = "say(node.random().nextLong());";

    assertThat(log(Snippets.inThread(directory, "Math.random();" + draws, ""), scenario(1)))
        .isEqualTo(log(Snippets.inThread(directory, draws, ""), scenario(1)));
  }

  @Test
  void a_program_without_threads_leaves_the_jvm_alone() throws Exception {
    String code =
        "Thread.setDefaultUncaughtExceptionHandler(this::handle); node.log(Thread.currentThread().getName());";
    String members = "void handle(Thread thread, Throwable thrown) {}";

    assertThat(log(Source.load(directory, Source.program(code, members)), scenario(1)))
        .startsWith("handler-");
    assertThat(String.valueOf(Thread.getDefaultUncaughtExceptionHandler())).doesNotContain("Mine");
  }

  @Test
  void a_shutdown_hook_stays_out_of_the_jvm() throws Exception {
    String code =
        "var hook = new Thread(); Runtime.getRuntime().addShutdownHook(hook);"
            + " say(Runtime.class.getMethod(\"removeShutdownHook\", Thread.class).invoke(Runtime.getRuntime(), hook));";

    assertThat(log(Snippets.inThread(directory, code, ""), scenario(1))).isEqualTo("0 false");
  }

  private static Scenario scenario(long seed) {
    return ScenarioBuilder.of(Challenge.C3A).seconds(1).seed(seed).build();
  }

  static String log(LoadedProgram program, Scenario scenario) {
    List<String> log = new ArrayList<>();
    TestRuns.logged(scenario, program, (_, _, text) -> log.add(text));
    return String.join(", ", log);
  }
}
