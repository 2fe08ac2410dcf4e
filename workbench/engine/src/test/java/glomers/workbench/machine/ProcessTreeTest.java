package glomers.workbench.machine;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.machine.ProcessTree.Activity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("environment")
class ProcessTreeTest {
  private static final ProcessHandle SELF = ProcessHandle.current();

  @TempDir private Path proc;

  @ParameterizedTest
  @CsvSource({
    "S pipe_read,         S futex_wait_queue, READING",
    "S hrtimer_nanosleep, S futex_wait_queue, SLEEPING",
    "S futex_wait_queue,  S ep_poll,          READING",
    "S pipe_read,         R 0,                RUNNING",
    "D io_schedule,       S futex_wait_queue, RUNNING"
  })
  void linux_tells_what_threads_do(String first, String second, Activity activity)
      throws IOException {
    thread("task/1", first);
    thread("task/2", second);
    assertThat(tree().activity()).isEqualTo(activity);
    assertThat(tree().waitedNanos()).isEqualTo(14);
  }

  @Test
  void a_scan_that_fails_finds_no_processes() {
    assertThat(ProcessTree.scan(() -> Stream.of(SELF))).containsExactly(SELF);
    assertThat(
            ProcessTree.scan(() -> {
              throw new RuntimeException("Cannot allocate memory");
            }))
        .isEmpty();
  }

  @Test
  void what_another_system_does_not_tell_is_unknown() {
    assertThat(tree().activity()).isEqualTo(Activity.UNKNOWN);
    assertThat(tree().waitedNanos()).isZero();
    assertThat(tree().residentMegabytes()).isEmpty();
  }

  /** The program that replaces the shell never asks how its child ended. */
  @Test
  void a_zombie_is_not_running() throws Exception {
    Process parent = new ProcessBuilder("sh", "-c", "sleep 600 & echo $!; exec cat").start();
    try {
      ProcessHandle child =
          ProcessHandle.of(Long.parseLong(parent.inputReader().readLine())).orElseThrow();
      parent.getOutputStream().write('\n');
      parent.getOutputStream().flush();
      parent.inputReader().readLine(); // from cat
      ProcessTree.of(child).signal("KILL");
      Ended.await(child);
      assertThat(ProcessTree.of(parent.toHandle()).processes()).containsExactly(parent.toHandle());
    } finally {
      parent.destroyForcibly();
    }
  }

  private ProcessTree tree() {
    return new ProcessTree(List.of(SELF), new Proc(proc));
  }

  private void thread(String folder, String stateAndFunction) throws IOException {
    Path thread = Files.createDirectories(proc.resolve(Long.toString(SELF.pid())).resolve(folder));
    Files.writeString(
        thread.resolve("stat"), "1 (a) S (b) " + stateAndFunction.charAt(0) + " 0 1\n");
    Files.writeString(thread.resolve("wchan"), stateAndFunction.substring(2));
    Files.writeString(thread.resolve("schedstat"), "100 7 3\n");
  }
}
