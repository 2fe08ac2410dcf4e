package glomers.common.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.common.testing.FakeEnvironment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PeriodicTaskTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final FakeEnvironment environment = new FakeEnvironment();
  private final NodeRuntime runtime = new NodeRuntime(environment);
  private final Node node = runtime.node();
  private final List<Long> runs = new ArrayList<>(); // in seconds
  private Environment.Timer timer;

  @Test
  void the_first_run_is_one_interval_after_init_even_if_init_comes_twice() {
    node.every(SECOND, this::recordRun);
    advance(5);
    init();
    init();
    advance(3);
    assertThat(runs).containsExactly(6L, 7L, 8L);
  }

  @Test
  void each_run_is_one_interval_after_the_call_or_after_the_end_of_the_last_run() {
    init();
    advance(5);
    node.every(
        SECOND,
        () -> {
          recordRun();
          advance(2);
        });
    advance(7);
    assertThat(runs).containsExactly(6L, 9L, 12L);
  }

  @Test
  void an_exception_is_logged_and_the_task_runs_again() {
    node.every(
        SECOND,
        () -> {
          throw new IllegalStateException();
        });
    init();
    advance(2);
    assertThat(environment.log())
        .hasSize(2)
        .allMatch(it -> it.startsWith("a timer task threw an exception\n"));
  }

  @Test
  void an_error_reaches_the_environment_and_the_task_still_runs_again() {
    node.every(
        SECOND,
        () -> {
          recordRun();
          throw new Error("unresolved");
        });
    init();
    assertThatThrownBy(() -> advance(1)).hasMessage("unresolved");
    assertThatThrownBy(() -> advance(1)).hasMessage("unresolved");
    assertThat(runs).containsExactly(1L, 2L);
  }

  @Test
  void it_can_be_cancelled_before_init_between_runs_and_by_the_task() {
    node.every(SECOND, this::recordRun).cancel();
    timer =
        node.every(
            SECOND,
            () -> {
              recordRun();
              timer.cancel();
            });
    Environment.Timer other = node.every(SECOND.multipliedBy(2), this::recordRun);
    init();
    advance(3);
    other.cancel();
    assertThat(runs).containsExactly(1L, 2L);
    assertThat(environment.pendingTimers()).isZero();
  }

  @Test
  void another_thread_can_cancel_it_while_it_runs() {
    timer =
        node.every(
            SECOND,
            () ->
                CompletableFuture.runAsync(timer::cancel, task -> new Thread(task).start()).join());
    init();
    advance(1);
    assertThat(environment.pendingTimers()).isZero();
  }

  @Test
  void the_interval_must_be_more_than_zero() {
    for (Duration interval : List.of(Duration.ZERO, SECOND.negated())) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> node.every(interval, this::recordRun))
          .withMessage("interval must be more than zero, but is " + interval);
    }
  }

  private void init() {
    runtime.receive(Message.send("c0", "n0", new Body.Init("n0", List.of("n0"))));
  }

  private void advance(int seconds) {
    environment.advance(Duration.ofSeconds(seconds));
  }

  private void recordRun() {
    runs.add(node.nanoTime() / SECOND.toNanos());
  }
}
