package glomers.common.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StripedExecutorTest {
  private static final long CLOSE_MILLIS = Threads.PATIENCE_SECONDS * 1000;

  private final StripedExecutor stripes = new StripedExecutor(2);

  /** The counts are plain integers, so a task must also see what the task before it wrote. */
  @Test
  void tasks_of_one_key_run_in_order_and_one_at_a_time() throws Exception {
    int tasks = 5_000;
    int[] ran = new int[3]; // of each key
    for (int i = 0; i < tasks; i++) {
      int number = i;
      for (int k = 0; k < ran.length; k++) {
        int key = k;
        stripes.add(
            key,
            0,
            () -> {
              if (ran[key] == number) {
                if (number % 500 == 0) {
                  Thread.yield(); // to a task that does not wait for this one
                }
                ran[key] = number + 1;
              }
            });
      }
    }
    stripes.close(CLOSE_MILLIS, thread -> false);
    assertThat(ran).containsOnly(tasks);
  }

  @Test
  void tasks_of_different_keys_run_concurrently() throws Exception {
    CountDownLatch bothRun = new CountDownLatch(2);
    CountDownLatch bothMet = new CountDownLatch(2);
    for (int key = 0; key < 2; key++) {
      stripes.add(
          key,
          0,
          () -> {
            bothRun.countDown();
            Threads.await(bothRun);
            bothMet.countDown();
          });
    }
    stripes.handOver();
    Threads.await(bothMet);
    stripes.close(CLOSE_MILLIS, thread -> false);
  }

  @Test
  void a_task_that_throws_does_not_take_its_batch_with_it() throws Exception {
    AtomicInteger ran = new AtomicInteger();
    stripes.add(
        "c1",
        0,
        () -> {
          throw new Error("on purpose");
        });
    stripes.add("c1", 0, ran::incrementAndGet);
    stripes.close(CLOSE_MILLIS, thread -> false);
    assertThat(ran).hasValue(1);
  }

  @Test
  void every_key_has_a_stripe() throws Exception {
    AtomicInteger ran = new AtomicInteger();
    for (int key : new int[] {Integer.MIN_VALUE, -1, 0, 1, Integer.MAX_VALUE}) {
      stripes.add(key, 0, ran::incrementAndGet);
    }
    stripes.close(CLOSE_MILLIS, thread -> false);
    assertThat(ran).hasValue(5);
  }

  @Test
  void a_thread_waits_while_a_stripe_is_full_and_loses_no_task() throws Exception {
    CountDownLatch gate = new CountDownLatch(1);
    AtomicInteger ran = new AtomicInteger();
    stripes.add("c1", 0, () -> Threads.await(gate));
    stripes.handOver();
    Thread busy =
        Threads.start(() ->
            IntStream.range(0, 200_000).forEach(n -> stripes.add("c1", 0, ran::incrementAndGet)));
    Threads.awaitWaiting(busy);
    gate.countDown();
    Threads.join(busy);
    stripes.close(CLOSE_MILLIS, thread -> false);
    assertThat(ran).hasValue(200_000);
  }

  @Test
  void a_thread_waits_while_a_few_tasks_of_many_bytes_fill_a_stripe() throws Exception {
    CountDownLatch gate = new CountDownLatch(1);
    AtomicInteger ran = new AtomicInteger();
    int tasks = 10;
    Thread busy =
        Threads.start(() -> {
          for (int i = 0; i < tasks; i++) {
            stripes.add(
                "c1",
                StripedExecutor.CAPACITY_BYTES / 4,
                () -> {
                  Threads.await(gate);
                  ran.incrementAndGet();
                });
          }
        });
    Threads.awaitWaiting(busy); // otherwise it has added them all and ended
    gate.countDown();
    Threads.join(busy);
    stripes.close(CLOSE_MILLIS, thread -> false);
    assertThat(ran).hasValue(tasks);
  }

  @Test
  void a_task_larger_than_a_stripes_capacity_runs_alone() throws Exception {
    AtomicInteger ran = new AtomicInteger();
    for (int i = 0; i < 3; i++) {
      stripes.add("c1", 2 * StripedExecutor.CAPACITY_BYTES, ran::incrementAndGet);
    }
    stripes.close(CLOSE_MILLIS, thread -> false);
    assertThat(ran).hasValue(3);
  }

  @Test
  void closing_gives_up_on_a_task_that_never_ends() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    CompletableFuture<Thread> stuck = new CompletableFuture<>();
    stripes.add(
        "c1",
        0,
        () -> {
          stuck.complete(Thread.currentThread());
          Threads.await(never);
        });
    assertThat(stripes.close(1, thread -> false)).containsExactly(stuck.join());
    never.countDown();
  }

  /** Each poll that finds no progress lets one task finish, so together they stall for 1.5 s. */
  @Tag("slow")
  @Test
  void closing_waits_while_tasks_keep_finishing() throws Exception {
    Semaphore turns = new Semaphore(0);
    for (int i = 0; i < 30; i++) {
      stripes.add("c1", 0, turns::acquireUninterruptibly);
    }
    List<Thread> unfinished =
        stripes.close(
            1000,
            thread -> {
              turns.release();
              return false;
            });
    assertThat(unfinished).isEmpty();
  }

  @Test
  void after_closing_tasks_are_refused() throws Exception {
    stripes.close(CLOSE_MILLIS, thread -> false);
    assertThatExceptionOfType(RejectedExecutionException.class)
        .isThrownBy(() -> {
          stripes.add("c1", 0, () -> {});
          stripes.handOver();
        });
  }

  @Test
  void tasks_wait_until_they_are_handed_over() throws Exception {
    List<String> log = Collections.synchronizedList(new ArrayList<>());
    stripes.add("c1", 0, () -> log.add("a"));
    stripes.add("c1", 0, () -> log.add("b"));
    assertThat(log).isEmpty(); // they are still in their batch
    stripes.handOver();
    stripes.close(CLOSE_MILLIS, thread -> false);
    assertThat(log).containsExactly("a", "b");
  }

  @Test
  void what_a_task_throws_is_reported_as_uncaught() throws Exception {
    AtomicInteger reported = new AtomicInteger();
    stripes.add(
        "c1",
        0,
        () -> {
          Thread.currentThread()
              .setUncaughtExceptionHandler((thread, e) -> reported.incrementAndGet());
          throw new Error("on purpose");
        });
    stripes.close(CLOSE_MILLIS, thread -> false);
    assertThat(reported).hasValue(1);
  }
}
