package glomers.workbench.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.cluster.Cluster;
import glomers.workbench.finding.Finding;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.machine.Ended;
import glomers.workbench.message.Packet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessClusterTest {
  /**
   * A program that ignores the end of its STDIN and all signals that can be ignored, and so does
   * its child.
   */
  private static final String STUBBORN =
      "trap '' TERM HUP INT; (trap '' TERM HUP INT; sleep 600) & echo"
          + " \"{\\\"src\\\":\\\"$!\\\",\\\"dest\\\":\\\"$$\\\",\\\"body\\\":{\\\"type\\\":\\\"pids\\\"}}\";"
          + " wait";

  @TempDir Path logs;

  @Tag("slow")
  @Test
  void stop_kills_nodes_and_their_children_even_if_they_ignore_signals_and_are_paused()
      throws Exception {
    EventLoop loop = EventLoop.realTime();
    ProcessCluster cluster =
        new ProcessCluster(loop, List.of("sh", "-c", STUBBORN), List.of("n0", "n1"), logs);
    List<ProcessHandle> processes = new ArrayList<>();
    loop.after(0, () -> cluster.start(new Collector(loop, processes, 4)));
    loop.run();
    assertThat(processes).hasSize(4).allMatch(ProcessHandle::isAlive);
    cluster.pause("n1");
    cluster.stop();
    for (ProcessHandle process : processes) {
      Ended.await(process);
    }
  }

  /** Its program is the child of a shell that does not end by itself, as without exec. */
  @Test
  void a_crash_kills_the_child_of_a_launcher_too() throws Exception {
    EventLoop loop = EventLoop.realTime();
    ProcessCluster cluster =
        new ProcessCluster(loop, List.of("sh", "-c", STUBBORN), List.of("n0"), logs);
    List<ProcessHandle> processes = new ArrayList<>();
    loop.after(0, () -> cluster.start(new Collector(loop, processes, 2)));
    loop.run();
    assertThat(processes).hasSize(2).allMatch(ProcessHandle::isAlive);
    cluster.crash("n0");
    for (ProcessHandle process : processes) {
      Ended.await(process);
    }
    cluster.stop();
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sleep 301 &                 | exec cat           | sleep 301).
          sleep 302 2>/dev/null &     | exec cat           | sleep 302).
          sleep 303 >/dev/null &      | exec cat           | sleep 303).
          (sleep 4 &)                 | exec cat           | STDERR open.
          sleep 305 >/dev/null 2>&1 & | exec cat           |
          :                           | cat; echo the end  |
          :                           | exec cat           |
          """)
  void a_process_that_keeps_a_pipe_of_its_node_open_is_named(
      String begin, String end, String command) throws Exception {
    Optional<Finding> left = run(begin + "\necho begun >&2\n" + end, "begun\n");
    assertThat(left.isPresent()).isEqualTo(command != null);
    left.ifPresent(found ->
        assertThat(found.message())
            .startsWith("the workbench stopped n0, but a process started by the node")
            .contains(" still has the node's STDOUT or STDERR open", command));
  }

  @Test
  void a_log_has_all_that_a_node_writes_to_dev_stderr() throws Exception {
    String all = "one\ntwo\nthree\n";
    run("echo one > /dev/stderr; echo two > /dev/stderr; echo three >&2; exec cat", all);
    assertThat(logs.resolve("n0.log")).hasContent(all);
  }

  /** Runs a shell script as a node until its log is as long as a text. */
  private Optional<Finding> run(String script, String log) throws Exception {
    EventLoop loop = EventLoop.realTime();
    ProcessCluster cluster =
        new ProcessCluster(loop, List.of("sh", "-c", script), List.of("n0"), logs);
    loop.after(0, () -> cluster.start(new Collector(loop, new ArrayList<>(), 1)));
    loop.after(0, () -> stopWhenLong(loop, log.length()));
    loop.after(TimeUnit.SECONDS.toNanos(20), loop::stop);
    loop.run();
    cluster.stop();
    return cluster.leftRunning();
  }

  private void stopWhenLong(EventLoop loop, int length) {
    if (logs.resolve("n0.log").toFile().length() >= length) {
      loop.stop();
    } else {
      loop.after(TimeUnit.MILLISECONDS.toNanos(5), () -> stopWhenLong(loop, length));
    }
  }

  /** Gathers the process numbers that nodes tell as sender and receiver. */
  private record Collector(EventLoop loop, List<ProcessHandle> processes, int count)
      implements Cluster.Listener {
    @Override
    public void sent(String node, Packet packet, long time) {
      ProcessHandle.of(Long.parseLong(packet.src())).ifPresent(processes::add);
      ProcessHandle.of(Long.parseLong(packet.dest())).ifPresent(processes::add);
      if (processes.size() == count) {
        loop.stop();
      }
    }

    @Override
    public void add(Finding finding) {
      loop.stop();
    }
  }
}
