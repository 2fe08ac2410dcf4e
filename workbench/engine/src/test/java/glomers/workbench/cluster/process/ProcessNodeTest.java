package glomers.workbench.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.cluster.Cluster;
import glomers.workbench.finding.Finding;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.machine.Ended;
import glomers.workbench.message.Packet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("environment")
class ProcessNodeTest {
  private static final Limits SMALL = new Limits(64 << 10, 64 << 10);
  private static final String MESSAGE =
      "{\"src\":\"n0\",\"dest\":\"c1\",\"body\":{\"type\":\"x\"}}";
  private static final int WAIT_MILLIS = 30_000;
  private static final int MANY = 100_000; // more than there is room for

  @TempDir Path directory;

  private final EventLoop loop = EventLoop.realTime();
  private final List<String> failures = new ArrayList<>();
  private final ProcessGroup group = new ProcessGroup();
  private ChildProcess process;
  private int sent;

  @AfterEach
  void end_the_processes() {
    group.close();
  }

  @Test
  void a_line_over_the_limit_is_reported_whatever_its_length() throws Exception {
    run("head -c 300000 /dev/zero | tr '\\0' 1; echo; sleep 600", 1);
    assertThat(failures)
        .containsExactly(
            "line-too-long: line 1 of n0's STDOUT is longer than 64 KiB, the limit for this many"
                + " nodes. It begins: \""
                + "1".repeat(160)
                + "...\"");
  }

  @Test
  void bytes_that_are_not_text_are_reported_in_printable_form() throws Exception {
    run("head -c 50 /dev/zero | tr '\\0' '\\033'; echo; sleep 600", 1);
    assertThat(failures).singleElement().asString().startsWith("malformed-line: line 1 of n0's ");
    assertThat(failures.get(0).chars().filter(c -> c != '\n' && Character.isISOControl(c)))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          printf '\\n\\n12:00 [info] Starting\\n'; sleep 600, '1 of n0''s STDOUT is empty. The output continues with: "12:00 [info] Starting"'
          echo; sleep 600, 1 of n0's STDOUT is empty.
          printf '\\n', 1 of n0's STDOUT is empty.
          """)
  void an_empty_line_is_reported_with_the_next_one(String script, String words) throws Exception {
    run(script, 1);
    assertThat(failures.get(0))
        .isEqualTo(
            "malformed-line: line "
                + words
                + "\n"
                + "  If that is a stray print, send it to STDERR: STDOUT is only for messages.");
  }

  @Test
  void lines_that_end_in_a_newline_and_a_carriage_return_are_each_followed_by_an_empty_one()
      throws Exception {
    run("printf '%s\\n\\r' '" + MESSAGE + "' '" + MESSAGE + "'; sleep 600", 1);
    assertThat(failures.get(0))
        .startsWith(
            "malformed-line: line 2 of n0's STDOUT begins with a carriage return. The output"
                + " continues with");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\\r", "\\r\\n", "\\n"})
  void a_line_ends_as_in_maelstrom(String end) throws Exception {
    start(
        "printf '%s" + end + "' '" + MESSAGE + "' '" + MESSAGE + "' '" + MESSAGE + "'; sleep 600");
    loop.after(0, () -> stopWhen(() -> sent == 3));
    loop.after(TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS), loop::stop);
    loop.run();
    process.kill();
    assertThat(sent).isEqualTo(3);
    assertThat(failures).isEmpty();
  }

  @Test
  void two_messages_on_one_line_and_an_empty_line_are_explained_together() throws Exception {
    run("printf '%s%s\\n\\n' '" + MESSAGE + "' '" + MESSAGE + "'; sleep 600", 1);
    assertThat(failures.get(0))
        .startsWith("malformed-line: line 2 of n0's STDOUT is empty.")
        .contains(
            "Two messages seem to share a line. Write each message and its newline in one call");
  }

  @Test
  void a_death_after_much_output_on_stderr_is_reported_once_its_log_is_complete() throws Exception {
    run("yes 'a line of the log' | head -c 2000000 >&2; echo >&2; echo the reason >&2; exit 3", 1);
    assertThat(failures).singleElement().asString().startsWith("node-died: n0 died: exit status 3");
    assertThat(process.log()).content().endsWith("\nthe reason\n");
  }

  @Test
  void messages_beyond_the_capacity_of_a_paused_node_are_refused_without_a_failure()
      throws Exception {
    ProcessNode node = start("while read -r line; do echo '" + MESSAGE + "'; done");
    loop.after(
        0,
        () -> {
          node.pause();
          int taken = 0;
          while (taken < MANY && node.deliver(taken, broadcast(taken))) {
            taken++;
          }
          assertThat(node.deliver(taken, broadcast(taken))).isFalse();
          node.resume();
          int due = taken;
          loop.after(0, () -> stopWhen(() -> sent == due));
        });
    loop.run();
    process.kill();
    assertThat(failures).isEmpty();
    assertThat(sent).isGreaterThan(500);
  }

  @Test
  void a_message_to_a_node_that_has_closed_its_input_is_refused() throws Exception {
    ProcessNode node = start("exec <&-; echo '" + MESSAGE + "'; sleep 600");
    List<Boolean> refused = new ArrayList<>();
    loop.after(
        0, () -> stopWhen(() -> sent == 1 && !node.deliver(0, broadcast(0)) && refused.add(true)));
    loop.after(TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS), loop::stop);
    loop.run();
    process.kill();
    assertThat(refused).hasSize(1);
    assertThat(failures).isEmpty();
  }

  @Test
  void a_node_that_is_not_paused_and_reads_nothing_is_reported() throws Exception {
    ProcessNode node = start("exec sleep 600");
    loop.after(
        0,
        () -> {
          int taken = 0;
          while (taken < MANY && node.deliver(taken, broadcast(taken))) {
            taken++;
          }
        });
    loop.after(TimeUnit.MILLISECONDS.toNanos(1), loop::stop);
    loop.run();
    process.kill();
    assertThat(failures)
        .singleElement()
        .asString()
        .matches(
            "stdin-not-read: n0 reads its STDIN too slowly, or not at all: \\d+ KiB of input is"
                + " waiting");
  }

  @Test
  void a_node_that_the_workbench_kills_is_not_reported_as_dead() throws Exception {
    ProcessNode node = start("exec sleep 600");
    loop.after(
        0,
        () -> {
          process.kill();
          stopWhen(node::outputEnded);
        });
    loop.run();
    assertThat(failures).isEmpty();
  }

  @Test
  void a_line_that_our_kill_cuts_short_is_dropped() throws Exception {
    ProcessNode node = start("printf '%s\\n{' '" + MESSAGE + "'; exec sleep 600");
    loop.after(
        0,
        () ->
            stopWhen(() -> {
              if (sent == 1) {
                process.kill();
              }
              return node.outputEnded();
            }));
    loop.run();
    assertThat(failures).isEmpty();
  }

  @Test
  void an_unfinished_line_of_a_node_that_exits_is_reported() throws Exception {
    run("printf '{'", 1);
    assertThat(failures.get(0)).startsWith("malformed-line");
  }

  /** The helper starts after the first message, so only the periodic scan can find it. */
  @Tag("slow")
  @Test
  void a_node_is_dead_even_if_its_helper_holds_stdout_and_the_helper_is_killed() throws Exception {
    String send = "echo '" + MESSAGE + "'; sleep 1; ";
    run(send + "sleep 60 & echo $! >&2; " + send + "exit 3", 1);
    assertThat(failures).singleElement().asString().startsWith("node-died: n0 died: exit status 3");
    assertThat(sent).isEqualTo(2);
    String helper = Files.readString(directory.resolve("n0.log")).strip();
    ProcessHandle.of(Long.parseLong(helper)).ifPresent(Ended::await);
  }

  private static Packet broadcast(int value) {
    return Packet.of(Message.request("c1", "n0", value, new Body.Broadcast(value)));
  }

  private void stopWhen(BooleanSupplier done) {
    if (done.getAsBoolean()) {
      loop.stop();
    } else {
      loop.after(TimeUnit.MILLISECONDS.toNanos(5), () -> stopWhen(done));
    }
  }

  /** Runs a shell script as a node until it has failed a number of times. */
  private void run(String script, int failuresDue) throws Exception {
    start(script);
    loop.after(0, () -> stopWhen(() -> failures.size() >= failuresDue));
    loop.after(TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS), loop::stop);
    loop.run();
    process.kill();
  }

  private ProcessNode start(String script) throws Exception {
    Cluster.Listener listener =
        new Cluster.Listener() {
          @Override
          public void sent(String node, Packet packet, long time) {
            sent++;
          }

          @Override
          public void add(Finding finding) {
            failures.add(finding.kind() + ": " + finding.message());
          }
        };
    process = group.start(List.of("sh", "-c", script), directory.resolve("n0.log")).orElseThrow();
    return new ProcessNode("n0", process, loop, listener, SMALL, new InputWriters(loop)).start();
  }
}
