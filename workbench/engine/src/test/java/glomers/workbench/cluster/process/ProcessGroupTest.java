package glomers.workbench.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.workbench.machine.Daemon;
import glomers.workbench.machine.Ended;
import glomers.workbench.machine.Proc;
import glomers.workbench.machine.ProcessTree;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("environment")
class ProcessGroupTest {
  /** A wrapper script that prints a line when its program runs, and does not end. */
  private static final List<String> WRAPPER =
      List.of("sh", "-c", "sleep 600 & echo started; wait; exit $?");

  @TempDir Path directory;

  private final ProcessGroup group = new ProcessGroup();

  @AfterEach
  void end_the_processes() {
    group.close();
  }

  @Test
  void no_process_outlives_its_group_not_even_a_wrappers_program() throws Exception {
    ProcessHandle wrapper = startWrapper().handle();
    ProcessHandle program = programOf(wrapper);
    group.close();
    Ended.await(wrapper);
    Ended.await(program);
  }

  @Test
  void one_process_can_be_ended_while_the_others_survive() throws Exception {
    ChildProcess one = startWrapper();
    ChildProcess another = startWrapper();
    ProcessHandle program = programOf(one.handle());
    group.end(one);
    Ended.await(program);
    assertThat(one.handle().isAlive()).isFalse();
    assertThat(another.handle().isAlive()).isTrue();
  }

  @Test
  void a_blocked_write_to_stdin_does_not_block_a_kill() throws Exception {
    ChildProcess wrapper = start("(read -r line; echo; exec sleep 60); exit");
    NodeInput input = new NodeInput(wrapper.stdin(), 1 << 20);
    input.offer(new byte[0]);
    input.offer(new byte[1 << 20]);
    Daemon.start("writer", input::write);
    wrapper.stdout().read(); // returns when the write has begun
    ProcessHandle program = programOf(wrapper.handle());
    assertTimeoutPreemptively(Duration.ofSeconds(20), wrapper::killAlone);
    group.close();
    Ended.await(program);
  }

  @Test
  void a_closed_group_starts_nothing() throws IOException {
    group.close();
    assertThat(group.start(WRAPPER, directory.resolve("log"))).isEmpty();
  }

  @Test
  void the_end_of_a_process_is_described() throws Exception {
    assertThat(start("exit 3").awaitStatus()).isEqualTo("exit status 3");
    assertThat(start("exit 255").awaitStatus()).as("no signal").isEqualTo("exit status 255");
    assertThat(start("kill -9 $$").awaitStatus()).isEqualTo("exit status 137 (signal 9)");
  }

  @Test
  void the_usage_of_a_wrapper_includes_its_program() throws Exception {
    assumeTrue(Proc.SYSTEM.read("self/status").isPresent(), "only /proc tells the memory");
    ProcessHandle wrapper = startWrapper().handle();
    ProcessHandle program = programOf(wrapper);
    double one = ProcessTree.of(program).residentMegabytes().orElseThrow(); // first, since it grows
    double both = ProcessTree.of(wrapper).residentMegabytes().orElseThrow();
    assertThat(both).isGreaterThan(one);
    assertThat(ProcessTree.of(wrapper).peakMegabytes().orElseThrow()).isGreaterThanOrEqualTo(both);
  }

  private ChildProcess start(String script) throws IOException {
    return group.start(List.of("sh", "-c", script), directory.resolve("log")).orElseThrow();
  }

  private ChildProcess startWrapper() throws IOException {
    ChildProcess wrapper = group.start(WRAPPER, directory.resolve("log")).orElseThrow();
    wrapper.stdout().read(); // returns when its program runs
    return wrapper;
  }

  private static ProcessHandle programOf(ProcessHandle wrapper) {
    return wrapper.children().findFirst().orElseThrow();
  }
}
