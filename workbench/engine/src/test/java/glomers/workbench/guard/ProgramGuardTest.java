package glomers.workbench.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.workbench.finding.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ProgramGuardTest {
  private final ProgramGuard guard = new ProgramGuard();
  private final List<String> log = new ArrayList<>();
  private final GuardedNode node =
      new GuardedNode() {
        @Override
        public String id() {
          return "n0";
        }

        @Override
        public void printed(String line, boolean toStdout) {
          log.add(line);
        }
      };

  @Test
  void a_node_that_starts_inside_another_call_prints_to_its_own_log() {
    StandardStreams.guard();
    simulate(() -> {
      guard.call(node, () -> "starting", () -> System.err.println("starting"));
      System.err.println("handling");
    });
    assertThat(log).containsExactly("starting", "handling");
  }

  @Test
  void a_run_that_uses_a_node_of_an_earlier_run_is_told_the_cause() {
    ProgramGuard earlier = new ProgramGuard();
    earlier.run(() -> true, overrun -> false);
    assertThat(simulate(earlier::checkUse))
        .hasValueSatisfying(problem -> assertThat(problem).contains("from another run", "--real"));
  }

  @Test
  void each_earlier_call_allows_a_hundred_more_messages() {
    int[] sent = {0};
    Runnable floods =
        () -> {
          while (true) {
            guard.countSend();
            sent[0]++;
          }
        };
    Optional<String> problem =
        guard.run(
            () -> {
              for (int i = 0; i < 10; i++) {
                guard.call(node, () -> "handling", () -> {});
              }
              return guard.call(node, () -> "handling", floods).map(Finding::message);
            },
            overrun -> Optional.of(overrun.message()));
    assertThat(problem).get().asString().contains("100000 messages");
    assertThat(sent[0]).isEqualTo(101_050);
  }

  @Test
  @Tag("slow")
  void a_caller_that_runs_out_of_memory_waits_for_the_simulation_to_end() {
    Thread caller = Thread.currentThread();
    AtomicBoolean isFull = new AtomicBoolean();
    Runnable endsOnceAwaited =
        () -> {
          while (!Thread.interrupted()) {
            if (isFull.get() && caller.getState() == Thread.State.TIMED_WAITING) {
              log.add("ended");
              return;
            }
          }
        };
    Function<Finding, Object> findsHeapFull =
        overrun -> {
          isFull.set(true);
          throw new OutOfMemoryError();
        };

    assertThatThrownBy(() ->
            guard.run(() -> guard.call(node, () -> "handling", endsOnceAwaited), findsHeapFull))
        .isInstanceOf(OutOfMemoryError.class);
    assertThat(log).containsExactly("ended");
  }

  /** The other run holds the lock for longer than a call may wait, but never hangs itself. */
  @Test
  @Tag("slow")
  void a_run_that_waits_for_a_lock_of_another_run_is_not_blamed() throws Exception {
    Object lock = new Object();
    CompletableFuture<Void> isHeld = new CompletableFuture<>();
    ProgramGuard other = new ProgramGuard();
    Callable<Boolean> holds =
        () -> {
          synchronized (lock) {
            isHeld.complete(null);
            for (long end = System.nanoTime() + 4_000_000_000L; System.nanoTime() < end; ) {
              other.call(node, () -> "handling", () -> LockSupport.parkNanos(10_000_000));
            }
          }
          return true;
        };
    new Thread(() -> other.run(holds, overrun -> false)).start();
    isHeld.get();

    assertThat(
            simulate(() -> {
              synchronized (lock) {
                log.add("got the lock");
              }
            }))
        .isEmpty();
  }

  private Optional<String> simulate(Runnable code) {
    return guard.run(
        () -> guard.call(node, () -> "handling", code).map(Finding::message),
        overrun -> Optional.of(overrun.message()));
  }
}
