package glomers.workbench.program;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.Compilation.Compiled;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulationRulesTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          new Thread(null, null, "t", 1, false).start();          | new Thread can use a thread or a process that
          Runnable r = Executors::privilegedThreadFactory;        | Executors.privilegedThreadFactory can use a thread
          new SubmissionPublisher() {}.submit(1);                 | new SubmissionPublisher can use a thread
          Runtime.getRuntime().freeMemory();                      | Runtime.freeMemory uses the real JVM
          java.util.stream.Gatherers.mapConcurrent(2, it -> it);  | Gatherers.mapConcurrent can use a thread
          values.parallelStream().count();                        | Collection.parallelStream can use a thread
          values.stream().parallel().count();                     | BaseStream.parallel can use a thread
          try { new Exchanger<>().exchange(1, 5, TimeUnit.DAYS); } catch (Exception e) {} | Exchanger.exchange waits for the machine's clock
          java.util.concurrent.locks.LockSupport.parkUntil(5);    | LockSupport.parkUntil waits for the machine's clock
          java.time.LocalDate.now(java.time.ZoneOffset.UTC);      | LocalDate.now reads the machine's clock
          java.time.chrono.IsoChronology.INSTANCE.dateNow();      | IsoChronology.dateNow reads the
          Calendar.getInstance();                                 | Calendar.getInstance reads the
          new GregorianCalendar();                                | new GregorianCalendar reads the
          java.lang.management.ManagementFactory.getRuntimeMXBean(); | ManagementFactory.getRuntimeMXBean uses the real
          new java.security.SecureRandom();                       | new java.security.SecureRandom uses random numbers
          java.util.random.RandomGenerator.of("Random");          | RandomGenerator.of uses random numbers
          java.util.random.RandomGeneratorFactory.getDefault().create(); | RandomGeneratorFactory.create uses random
          System.exit(1);                                         | System.exit exits the process, but all
          Runtime.getRuntime().halt(1);                           | Runtime.halt exits the process, but all
          """)
  void what_a_simulation_does_not_offer_is_named_with_its_place(String code, String problem)
      throws Exception {
    Compiled compiled = (Compiled) Source.compile(directory, Source.program(code, ""));
    assertThat(compiled.notSimulated())
        .singleElement()
        .satisfies(found -> {
          assertThat(found.message()).startsWith(problem);
          assertThat(found.sourceLine()).isEqualTo("    " + code);
        });
  }

  @Test
  void the_caret_is_below_the_name_of_the_method() throws Exception {
    Compiled compiled =
        (Compiled) Source.compile(directory, Source.program("var t = Calendar.getInstance();", ""));
    assertThat(compiled.notSimulated().get(0).text())
        .isEqualTo(
            directory.resolve("Mine.java")
                + """
                :20: error: Calendar.getInstance reads the machine's clock, but a simulation has its \
                own clock
                    var t = Calendar.getInstance();
                                     ^
                To read the simulated clock: System.nanoTime() or Instant.now()\
                """);
  }

  @Test
  void what_a_simulation_offers_is_no_problem() throws Exception {
    String code =
        """
        node.runLater(java.time.Duration.ofMillis(node.random().nextInt(5)), () -> {});
        node.rpc("n1", new Read(), ReadOk.class, java.time.Duration.ofSeconds(1))
            .thenAccept(reply -> node.log("at " + node.nanoTime()));
        Collections.shuffle(values, new Random(node.random().nextLong()));
        java.time.Instant.now(java.time.Clock.systemUTC()); Math.random();
        java.util.random.RandomGeneratorFactory.getDefault().create(5);
        wait(5); synchronized (values) { values.notifyAll(); }
        Thread.currentThread().getName(); new Date(5); values.stream().sequential().count();
        CompletableFuture.completedFuture(5).join(); Thread.onSpinWait();
        new ConcurrentHashMap<Long, Long>(); new java.util.concurrent.atomic.AtomicLong();
        try {
          while (values == null) { values.wait(); }
          while (values == null) { new java.util.concurrent.locks.ReentrantLock().newCondition().await(); }
          while (values == null) { new CountDownLatch(1).await(); }
        } catch (InterruptedException e) { }
        """;
    Compiled compiled =
        (Compiled)
            Source.compile(directory, Source.program(code, "private void wait(int turns) {}"));
    assertThat(compiled.notSimulated()).isEmpty();
  }
}
