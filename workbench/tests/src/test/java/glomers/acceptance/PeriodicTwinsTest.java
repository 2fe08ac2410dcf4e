package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The workbench treats {@code Node.every} like a task that sets its own next timer. */
@Tag("slow")
class PeriodicTwinsTest {
  private static final String PROGRAM =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body;
      import glomers.common.protocol.Body.*;
      import java.time.Duration;
      import java.util.*;
      public class Mine implements NodeProgram {
        record Batch(List<Long> values) implements Body {}
        record BatchOk() implements Body {}
        final Set<Long> values = new TreeSet<>();
        final Map<String, Set<Long>> outbox = new TreeMap<>();
        Environment.Timer timer;
        Node node;
        public String name() { return "mine"; }
        public void start(Node node, List<String> args) {
          this.node = node;
          node.on(Topology.class, r -> node.reply(r, new TopologyOk()));
          node.on(Read.class, r -> node.reply(r, new ReadOk(add(List.of()))));
          node.on(Batch.class, r -> { add(r.body().values()); node.reply(r, new BatchOk()); });
          node.on(Broadcast.class, r -> { queue(r.body().message()); node.reply(r, new BroadcastOk()); });
          timer = node.every(Duration.ofMillis(200), this::flush);
        }
        synchronized List<Long> add(List<Long> more) { values.addAll(more); return List.copyOf(values); }
        synchronized void queue(long value) {
          values.add(value); // queued
          node.peers().forEach(peer -> outbox.computeIfAbsent(peer, any -> new TreeSet<>()).add(value));
        }
        synchronized void flush() {
          for (String peer : outbox.keySet()) {
            List<Long> batch = List.copyOf(outbox.get(peer));
            if (!batch.isEmpty()) node.rpc(peer, new Batch(batch), BatchOk.class, Duration.ofSeconds(9)).thenAccept(ok -> done(peer, batch));
          }
          // again
        }
        synchronized void done(String peer, List<Long> batch) {
          outbox.get(peer).removeAll(batch);
        }
      }
      """;

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          // queued               | ''              | All steps pass
          removeAll(batch)        | clear()         | timer flush
          // queued               | timer.cancel(); | > 24  cancels timer
          synchronized void flush | void flush      | no lock prevents this
          removeAll(batch)        | size()          | remark
          """)
  void learn_says_the_same_about_both(String right, String wrong, String expected)
      throws Exception {
    List<String> outputs = runBoth(PROGRAM.replace(right, wrong), "learn mine --once");
    assertThat(outputs).allSatisfy(output -> assertThat(output).contains(expected));
    assertThat(verdicts(outputs.get(0))).isNotEmpty().isEqualTo(verdicts(outputs.get(1)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--exhaustive --node-count 2",
        "--races",
        "--challenge crash --seed 1 --brief",
        "--challenge 3c --seed 1 --strict --brief"
      })
  void simulate_says_the_same_about_both(String flags) throws Exception {
    List<String> outputs = runBoth(PROGRAM, "simulate mine " + flags);
    assertThat(outputs.get(0)).startsWith("mine").isEqualTo(outputs.get(1));
  }

  @Test
  void only_the_hand_written_loop_ends_with_an_exception() throws Exception {
    String source = PROGRAM.replace("outbox.keySet()", "node.peers()");
    List<String> outputs = runBoth(source, "learn mine --once");
    assertThat(outputs.get(0))
        .contains("timer task threw NullPointerException")
        .doesNotContain("never ran again");
    assertThat(outputs.get(1)).contains("never ran again");
  }

  @Test
  void an_unreadable_reply_is_named_for_both() throws Exception {
    String source =
        PROGRAM
            .replace(
                "record BatchOk()",
                "interface Item {} record One() implements Item {} record BatchOk(Item item)")
            .replace("new BatchOk()", "new BatchOk(new One())");
    assertThat(runBoth(source, "learn mine --once"))
        .allSatisfy(output -> assertThat(output).contains("the component `Item item`"));
  }

  /** Runs a command with {@code every}, and then with the hand-written loop. */
  private List<String> runBoth(String source, String command) throws Exception {
    String byHand =
        source
            .replace("node.every", "node.runLater")
            .replace("// again", "timer = node.runLater(Duration.ofMillis(200), this::flush);");
    List<String> outputs = new ArrayList<>();
    for (String twin : List.of(source, byHand)) {
      Files.writeString(
          Files.createDirectories(directory.resolve("mine")).resolve("Mine.java"), twin);
      outputs.add(
          CommandRun.of(directory, command.split(" ")).output().replaceAll("(took|report) .*", ""));
    }
    return outputs;
  }

  /** The steps' results without their times, the marked line, and the costs. */
  private static List<String> verdicts(String output) {
    return output
        .lines()
        .filter(line -> line.matches(" +(passes|fails|>|yours) .*"))
        .map(line -> line.replaceFirst(" +[\\d.]+ m?s$", ""))
        .toList();
  }
}
