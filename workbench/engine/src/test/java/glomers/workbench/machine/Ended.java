package glomers.workbench.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Waits for the end of a process that may be an orphan, which not every process 1 reaps. */
public final class Ended {
  private Ended() {}

  /** Fails if the process still runs after ten seconds. */
  public static void await(ProcessHandle process) {
    Instant end = Instant.now().plusSeconds(10);
    while (ProcessTree.isRunning(process) && Instant.now().isBefore(end)) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
    assertThat(ProcessTree.isRunning(process)).as("process %s runs", process).isFalse();
  }
}
