package glomers.workbench.learn;

import static glomers.workbench.learn.Climbs.failure;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.instrumentation.RewrittenProgram;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.StepFailure;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.program.Source;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.threads.interleaving.Interleavings;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two handlers get the same value, and one may acknowledge it while the other is writing it. */
class EarlyAcknowledgementTest {
  /** The set is static, so that a restart that kept static fields would hide each loss. */
  private static final String PROGRAM =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body.*;
      import java.time.Duration;
      import java.util.*;
      import java.util.concurrent.*;

      public class Mine implements NodeProgram {
        record All(List<Long> values) implements glomers.common.protocol.Body {}
        static final Set<Long> seen = ConcurrentHashMap.newKeySet();
        Node node;
        Disk disk;
        public String name() { return "mine"; }
        public void start(Node node, List<String> args) {
          this.node = node;
          disk = node.disk();
          %s
          node.on(Topology.class, r -> node.reply(r, new TopologyOk()));
          node.on(Read.class, r -> { if (!seen.contains(-1L)) node.reply(r, new ReadOk(List.copyOf(seen))); });
          node.on(All.class, r -> r.body().values().forEach(v -> store(v, () -> {})));
          node.on(Broadcast.class, r -> store(r.body().message(), () ->
              node.reply(r, new BroadcastOk())));
          node.every(Duration.ofSeconds(1), () -> node.peers().forEach(p -> node.send(p, new All(List.copyOf(seen)))));
        }
        void load() { disk.records().forEach(record -> seen.add(Long.valueOf(record))); }
        void later(long millis, Runnable task) { node.runLater(Duration.ofMillis(millis), task); }
        void write(long v) {
          disk.append("" + v);
          disk.sync();
        }
        void store(long v, Runnable ack) {
          %s
        }
      }
      """;

  @TempDir private Path directory;

  @Test
  void the_step_shows_the_interleaving_and_can_be_passed_by_skipping_concurrent() throws Exception {
    Subject subject =
        Subjects.compiled(
            directory, PROGRAM.formatted("load();", "if (seen.add(v)) write(v); ack.run();"));
    StepReport report = climb(subject);
    assertThat(report.stepToSkip()).contains("concurrent");
    StepFailure failure = failure(report);
    assertThat(failure.got().text())
        .startsWith("value 1128 is lost if n0 crashes right after its broadcast_ok to c2");
    assertThat(String.join("\n", failure.counterexample()))
        .containsSubsequence("from c2", "add: true", "add: false", "node.reply(", "disk.sync();");
    assertThat(climb(subject, "concurrent").passed()).isTrue();
  }

  @Tag("slow")
  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | a sync outside the lock    | load(); | boolean isNew; synchronized (this) { isNew = seen.add(v); if (isNew) disk.append("" + v); } if (isNew) disk.sync(); ack.run();
          true  | a sync of nothing          | load(); | if (seen.add(v)) disk.append("" + v); disk.sync(); ack.run();
          true  | a timer that overtakes     | load(); | if (seen.add(v)) { disk.append("" + v); later(500, disk::sync); } later(500, ack);
          true  | a recovery that takes time | later(3000, this::load); | if (seen.add(v)) write(v); ack.run();
          false | a sync first               | load(); | if (!seen.contains(v)) write(v); seen.add(v); ack.run();
          false | one lock                   | load(); | synchronized (this) { if (!seen.contains(v)) write(v); seen.add(v); } ack.run();
          true  | a read during the sync     | load(); | synchronized (this) { if (seen.add(v)) write(v); } ack.run();
          true  | the lock of the disk       | load(); | if (!seen.contains(v)) synchronized (disk) { seen.add(v); disk.append("" + v); } disk.sync(); ack.run();
          false | a group commit             | load(); | disk.append("" + v); later(20, () -> { disk.sync(); seen.add(v); ack.run(); });
          false | no disk                    | load(); | seen.add(v); ack.run();
          false | a loss without concurrency | load(); | if (seen.add(v)) { disk.append("" + v); } else { disk.sync(); } ack.run();
          false | no reply to the read       | load(); if (seen.size() > 1) seen.remove(-1L); | if (v != 1128) return; write(-1); if (seen.add(v)) write(v); ack.run();
          """)
  void only_a_loss_that_needs_concurrency_accuses(
      boolean isAccused, String design, String start, String store) throws Exception {
    RewrittenProgram program =
        RewrittenProgram.of(
            Source.load(directory, PROGRAM.formatted(start, store)).compiled(), List.of());
    assertThat(Interleavings.findEarlyAcknowledgement(program).found().isPresent())
        .isEqualTo(isAccused);
  }

  private StepReport climb(Subject subject, String... skipped) throws Exception {
    Ladder ladder = Climbs.bare(Challenge.CRASH, "safe").skipping(List.of(skipped));
    return Climbs.last(ladder, subject, directory);
  }
}
