package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The output of each command keeps the cause of a failure. */
@Tag("slow")
class CausesTest {
  private static final String READ = "List<Long> read() { return List.copyOf(values); }";

  @TempDir private Path directory;

  @Test
  void a_failed_final_read_is_the_cause_and_the_network_explains_nothing() throws Exception {
    write(
        "List<Long> read() { if (node.nanoTime() > 15e9) throw new Refusal(); return List.copyOf(values); } static class Refusal extends RuntimeException {}",
        "values.add(value); if (isFromClient) node.peers().forEach(peer -> tell(peer, value));");
    String command = "simulate mine --challenge 3c --seed 1 --no-report";

    assertThat(run(command).lines().skip(1).findFirst().orElseThrow())
        .startsWith("Expected a successful final read on every node");
    assertThat(run(command) + run(command + " --json")).doesNotContain("partition 1");
  }

  @Test
  void a_trace_has_each_crash_with_the_records_that_were_not_synced() throws Exception {
    write(
        READ
            + " void insist(String peer, long value) { node.rpc(peer, new Broadcast(value), BroadcastOk.class, Duration.ofSeconds(1)).whenComplete((ok, error) -> { if (error != null) insist(peer, value); }); }",
        "values.add(value); if (isFromClient) node.peers().forEach(peer -> insist(peer, value)); else node.disk().append(\"v\" + value);");
    String scenario =
        "{'node-count':2,'operations':[{'at':'0s','node':'n0','broadcast':7}],'faults':[{'fault':'crash','from':'1s','to':'2s','nodes':['n1']}]}";

    assertThat(run("simulate mine --shrink --no-report --scenario " + scenario.replace('\'', '"')))
        .contains("n1: crashes, and loses what it had not synced: \"v100\"");
  }

  @Test
  void the_trace_of_a_duplicate_has_the_two_events_that_stored_it() throws Exception {
    write(
        READ,
        "values.add(value); if (isFromClient) node.peers().forEach(peer -> { tell(peer, value); tell(peer, value); });");

    assertThat(run("simulate mine --challenge 3b --seed 1 --shrink --no-report"))
        .containsSubsequence(
            "Inside the program", "values: [] -> [100]", "values: [100] -> [100, 100]");
  }

  @Test
  void a_trace_names_the_nodes_with_the_value_that_it_leaves_out() throws Exception {
    write(
        READ,
        "values.add(value); if (isFromClient) node.peers().stream().limit(3).forEach(peer -> tell(peer, value));");

    assertThat(run("simulate mine --challenge 3b --seed 1 --shrink --no-report"))
        .containsPattern("The trace leaves out n\\d, n\\d.*, which had the value, too");
  }

  @Test
  void a_change_under_a_read_lock_is_not_said_to_have_no_lock() throws Exception {
    write(
        "final Lock lock = new ReentrantReadWriteLock().readLock(); List<Long> read() { lock.lock(); try { return List.copyOf(values); } finally { lock.unlock(); } }",
        "lock.lock(); try { values.add(value); } finally { lock.unlock(); }");

    assertThat(run("learn mine --challenge 3a --once"))
        .contains("A read lock admits several threads")
        .doesNotContain("no lock protects");
  }

  @Test
  void compare_gives_the_cause_that_simulate_gives() throws Exception {
    write(READ, "if (value < 2) values.add(value);");
    String cause = "n0 got value 2, but a later read did not show it";

    assertThat(run("simulate mine --challenge 3a --seed 1 --no-report")).contains(cause);
    assertThat(run("compare mine --challenge 3a --no-report")).contains(cause);
  }

  @Test
  void compare_names_a_program_that_cannot_start() throws Exception {
    write(READ + " static final int N = Integer.parseInt(\"x\");", "");

    assertThat(run("compare mine 3b --no-report")).contains("mine can't be started", "Mine.java:8");
  }

  @Test
  void compare_names_a_program_that_fills_the_heap_and_its_line() throws Exception {
    write(
        READ + " final List<byte[]> junk = new LinkedList<>();",
        "while (value >= 0) junk.add(new byte[1 << 20]);");
    List<String> command =
        new ArrayList<>(CommandRun.command(System.getProperty("java.class.path"), Part.HOME));
    command.add(1, "-Xmx200m");
    command.addAll(List.of("compare", "mine", "3c", "--no-report"));

    Process process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();

    assertThat(process.inputReader().readAllAsString())
        .containsPattern("(?s)mine fails challenge 3a: n0 ran out of memory .* at Mine.java:19")
        .containsPattern("3c flood +valid")
        .doesNotContain("the workbench ran out");
    assertThat(process.waitFor()).isOne();
  }

  @Test
  void nodes_that_fared_alike_share_a_sentence() throws Exception {
    write(
        READ,
        "if (isFromClient) { values.add(value); node.peers().forEach(peer -> tell(peer, value)); }");
    String scenario =
        "{'node-count':6,'operations':[{'at':'1s','node':'n0','broadcast':7}],'faults':[{'fault':'crash','from':'0s','to':'2s','nodes':['n4','n5']}]}";

    assertThat(run("simulate mine --json --no-report --scenario " + scenario.replace('\'', '"')))
        .contains("n2, n3 also got it, but did not show it.", "but they were down (crash 1).");
  }

  @Test
  void an_exception_is_told_before_the_messages_that_came_after_it() throws Exception {
    write(
        READ,
        "values.add(value); if (isFromClient) { node.runLater(Duration.ofMillis(1), () -> Integer.parseInt(\"x\")); node.runLater(Duration.ofMillis(2), () -> tell(\"n1\", value)); }");
    String scenario =
        "{'node-count':2,'operations':[{'at':'1s','node':'n0','broadcast':7}],'faults':[{'fault':'crash','from':'0s','to':'2s','nodes':['n1']}]}";

    assertThat(run("simulate mine --no-report --scenario " + scenario.replace('\'', '"')))
        .containsSubsequence("At 1.001 s, n0's timer task threw", "n0 sent it to n1 at 1.002 s");
  }

  @Test
  void a_slow_value_is_told_without_the_messages_that_went_elsewhere() throws Exception {
    Path tree = Path.of("../../docs/mistakes/3e-slow-tree").toAbsolutePath();

    assertThat(
            CommandRun.of(
                    directory,
                    "simulate",
                    tree.toString(),
                    "--challenge",
                    "3e",
                    "--seed",
                    "1",
                    "--no-report")
                .output())
        .contains("It finally reached n19")
        .doesNotContain("sent it to n13");
  }

  @Test
  void missing_values_outweigh_a_finding_that_only_a_strict_test_counts() throws Exception {
    write(
        READ,
        "values.add(value); node.runLater(Duration.ofMillis(1), () -> Integer.parseInt(\"x\"));");

    for (String command :
        List.of("simulate mine --challenge 3b --strict", "analyze store/latest")) {
      assertThat(run(command + " --no-report"))
          .containsSubsequence("Expected every value", "why           nobody sent", "exception");
    }
  }

  @Test
  void missing_values_keep_their_cause_if_another_finding_decides() throws Exception {
    write(READ, "values.add(value); values.add(value);");

    assertThat(run("simulate mine --challenge 3b --seed 1 --brief --no-report"))
        .containsSubsequence("Expected no duplicate", "nobody sent value 0", "97 of 97 values");
  }

  private void write(String members, String onValue) throws IOException {
    Files.writeString(
        Files.createDirectory(directory.resolve("mine")).resolve("Mine.java"),
        """
        import module java.base;
        import glomers.common.node.*;
        import glomers.common.protocol.Body.*;

        public class Mine implements NodeProgram {
          final List<Long> values = new ArrayList<>();
          Node node;
          %s

          public String name() { return "mine"; }

          public void start(Node node, List<String> args) {
            this.node = node;
            node.on(Topology.class, r -> node.reply(r, new TopologyOk()));
            node.on(Read.class, r -> node.reply(r, new ReadOk(read())));
            node.on(Broadcast.class, r -> {
              long value = r.body().message();
              boolean isFromClient = !node.peers().contains(r.src());
              %s
              node.reply(r, new BroadcastOk());
            });
          }

          void tell(String peer, long value) { node.send(peer, new Broadcast(value)); }
        }
        """
            .formatted(members, onValue));
  }

  private String run(String command) throws Exception {
    return CommandRun.of(directory, command.split(" ")).output();
  }
}
