package glomers.common.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandlerThreadsTest {
  private final HandlerThreads handlers = new HandlerThreads(2);
  private final CountDownLatch gate = new CountDownLatch(1);
  private final AtomicInteger ran = new AtomicInteger();

  /** The counts are plain integers, so a task must also see what the task before it wrote. */
  @Test
  void tasks_of_one_sender_run_in_order_and_one_at_a_time() throws Exception {
    List<String> senders = List.of("c1", "c2", "a name with a negative hash code");
    int[] counts = new int[senders.size()];
    for (int i = 0; i < 15_000; i++) {
      int sender = i % counts.length;
      int number = i / counts.length;
      handlers.execute(
          senders.get(sender), 0, () -> counts[sender] += counts[sender] == number ? 1 : 0);
    }
    finish();
    assertThat(counts).containsOnly(5_000);
  }

  @Test
  void a_task_that_throws_frees_its_room_and_the_next_task_runs() throws Exception {
    handlers.execute(
        "c1",
        16 << 20,
        () -> {
          Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> {});
          throw new IllegalStateException("on purpose");
        });
    Threads.join(Threads.start(() -> handlers.execute("c1", 0, ran::incrementAndGet)));
    finish();
    assertThat(ran).hasValue(1);
  }

  /** Many empty messages, a few large ones, and some that exceed the queue's capacity. */
  @ParameterizedTest
  @CsvSource({"200000, 0", "10, 4000000", "3, 40000000"})
  void the_reader_waits_while_a_queue_is_full_and_loses_no_task(int tasks, int bytes)
      throws Exception {
    handlers.execute("c1", 0, () -> Threads.await(gate));
    Thread reader =
        Threads.start(() -> {
          for (int i = 0; i < tasks; i++) {
            handlers.execute("c1", bytes, ran::incrementAndGet);
          }
        });
    Threads.awaitWaiting(reader);
    gate.countDown();
    Threads.join(reader);
    finish();
    assertThat(ran).hasValue(tasks);
  }

  @Test
  void finishing_gives_up_on_a_task_that_never_ends() throws Exception {
    CompletableFuture<Thread> stuck = new CompletableFuture<>();
    handlers.execute(
        "c1",
        0,
        () -> {
          stuck.complete(Thread.currentThread());
          Threads.await(gate);
        });
    Thread thread = stuck.join();
    assertThat(handlers.finish(1, () -> false)).isFalse();
    assertThat(handlers.busy()).containsExactly(thread);
    gate.countDown();
  }

  /** Each poll that finds no progress lets one task finish, so together they stall for 1.5 s. */
  @Tag("slow")
  @Test
  void finishing_waits_while_tasks_keep_finishing() throws Exception {
    Semaphore turns = new Semaphore(0);
    for (int i = 0; i < 30; i++) {
      handlers.execute("c1", 0, turns::acquireUninterruptibly);
    }
    boolean finished =
        handlers.finish(
            1000,
            () -> {
              turns.release();
              return false;
            });
    assertThat(finished).isTrue();
  }

  private void finish() throws InterruptedException {
    assertThat(handlers.finish(Threads.PATIENCE_SECONDS * 1000, () -> false)).isTrue();
  }
}
