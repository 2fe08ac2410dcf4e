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
      value = {
        "new Thread(() -> {}).start();                        | Thread.start can use another thread",
        "new Thread() {}.run();                               | new Thread can use another thread",
        "Runnable r = Executors::newCachedThreadPool;         | Executors.newCachedThreadPool"
            + " can use another thread",
        "new ForkJoinPool(2).submit(() -> 1);                 | ForkJoinPool.submit can use another"
            + " thread",
        "new Timer(true);                                     | new Timer can use another thread",
        "CompletableFuture.runAsync(() -> {});                | CompletableFuture.runAsync can use"
            + " another thread",
        "java.util.stream.Gatherers.mapConcurrent(2, it -> it); | Gatherers.mapConcurrent can use another thread",
        "values.parallelStream().count();                     | Collection.parallelStream can use"
            + " another thread",
        "values.stream().parallel().count();                  | BaseStream.parallel can use another"
            + " thread",
        "try { Thread.sleep(5); } catch (Exception e) {}      | Thread.sleep can pause the thread, which would",
        "try { TimeUnit.HOURS.sleep(5); } catch (Exception e) {} | TimeUnit.sleep can pause the"
            + " thread, which would",
        "try { values.wait(5); } catch (Exception e) {}       | Object.wait can pause the thread, which would",
        "try { new CompletableFuture<Long>().get(5, TimeUnit.HOURS); } catch (Exception e) {} |"
            + " CompletableFuture.get can pause the thread",
        "System.currentTimeMillis();                          | System.currentTimeMillis reads the",
        "java.time.Instant.now();                             | Instant.now reads the machine's"
            + " clock",
        "java.time.InstantSource.system();                    | InstantSource.system reads the",
        "java.time.Clock.systemUTC();                         | Clock.systemUTC reads the",
        "java.time.chrono.IsoChronology.INSTANCE.dateNow();   | IsoChronology.dateNow reads the",
        "Calendar.getInstance();                              | Calendar.getInstance reads the",
        "new Date();                                          | new Date reads the machine's clock",
        "Math.random();                                       | Math.random uses random numbers",
        "new Random().nextInt();                              | new Random uses random numbers",
        "ThreadLocalRandom.current().nextInt();               | ThreadLocalRandom.current uses",
        "Collections.shuffle(values);                         | Collections.shuffle uses random",
        "System.exit(1);                                      | System.exit exits the process, but"
            + " all",
        "Runtime.getRuntime().halt(1);                        | Runtime.halt exits the process, but"
            + " all"
      })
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
        (Compiled) Source.compile(directory, Source.program("long t = System.nanoTime();", ""));
    assertThat(compiled.notSimulated().get(0).text())
        .isEqualTo(
            directory.resolve("Mine.java")
                + """
                :20: error: System.nanoTime reads the machine's clock, but a simulation has its \
                own clock
                    long t = System.nanoTime();
                                    ^
                To read the simulated clock: node.nanoTime()\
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
