package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.Finding;
import glomers.workbench.journal.Journal;
import glomers.workbench.learn.steps.Check;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.RealRun;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepJudge;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The step about silence fails a program that retries one batch for ever after a fault. */
class EndlessRetriesTest {
  private static final Ladder LADDER = Ladder.to(Challenge.C3C);
  private static final Step QUIET = Climbs.step(LADDER, "quiet");

  /**
   * Has an outbox for each peer. The blanks are what it acknowledges, and what else a tick does.
   */
  private static String source(String acknowledged, int millis, String more) {
    return """
    import glomers.common.node.*;
    import glomers.common.protocol.Body;
    import glomers.common.protocol.Body.*;
    import java.time.Duration;
    import java.util.*;

    public final class Mine implements NodeProgram {
      record Gossip(List<Long> values) implements Body {}
      record Ack(List<Long> values) implements Body {}
      record Other(List<Long> numbers) implements Body {}

      final SequencedSet<Long> seen = new LinkedHashSet<>();
      final Map<String, Set<Long>> outbox = new TreeMap<>();
      Node node;
      int waited; // the ticks at which a peer has owed an acknowledgement, in a row
      int ticksSinceTrouble = -1;

      public String name() { return "mine"; }

      public void start(Node node, List<String> args) {
        this.node = node;
        node.on(Topology.class, it -> node.reply(it, new TopologyOk()));
        node.on(Read.class, it -> node.reply(it, new ReadOk(List.copyOf(seen))));
        node.on(Broadcast.class, it -> {
          seen.add(it.body().message());
          node.peers().forEach(peer -> outbox.computeIfAbsent(peer, _ -> new TreeSet<>()).add(it.body().message()));
          node.reply(it, new BroadcastOk());
        });
        node.on(Gossip.class, it -> {
          List<Long> all = it.body().values();
          List<Long> fresh = all.stream().filter(seen::add).toList();
          node.send(it.src(), new Ack(%s));
        });
        node.on(Ack.class, it -> outbox.get(it.src()).removeAll(it.body().values()));
        node.on(Other.class, it -> {});
        node.every(Duration.ofMillis(%s), this::tick);
      }

      void tick() {
        outbox.forEach((peer, owed) -> { if (!owed.isEmpty()) node.send(peer, new Gossip(List.copyOf(owed))); });
        waited = outbox.values().stream().allMatch(Set::isEmpty) ? 0 : waited + 1;
        ticksSinceTrouble += ticksSinceTrouble >= 0 || waited > 8 ? 1 : 0;
        boolean hadTrouble = ticksSinceTrouble >= 0;
        if (!seen.isEmpty()) { %s; }
      }

      void tell(Collection<Long> numbers) {
        node.peers().forEach(peer -> node.send(peer, new Other(List.copyOf(numbers))));
      }
    }
    """
        .formatted(acknowledged, millis, more);
  }

  @TempDir private Path directory;

  @Test
  void the_failure_shows_the_batch_its_acknowledgement_and_one_round() throws Exception {
    StepReport report = climb(program("fresh", 2000, ""));
    assertThat(Climbs.failure(report).kind()).hasToString("not-quiet");
    assertThat(Climbs.text(report))
        .containsSubsequence(
            "n0 was still sending value 1000677 to n1",
            "{\"type\":\"gossip\",\"values\":[1000677]}",
            "n1 sent back {\"type\":\"ack\",\"values\":[]}",
            "one-way 1",
            "sends ack [] to n0",
            "learn");
  }

  @Tag("slow")
  @ParameterizedTest(name = "acknowledges {0}, ticks every {1} ms, and does {2}: {3}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fresh | 300  | ''                                                                | not-quiet
          fresh | 300  | tell(List.of())                                                   | not-quiet
          fresh | 300  | tell(List.of(Collections.min(seen), Collections.max(seen)))       | not-quiet
          fresh | 300  | if (hadTrouble) tell(List.copyOf(seen).subList(2, 4))             | not-quiet
          all   | 300  | if (hadTrouble) tell(seen)                                        | endless-values
          all   | 300  | ''                                                                | ''
          all   | 2000 | ''                                                                | ''
          all   | 300  | if (hadTrouble) tell(List.of(Collections.max(seen)))              | ''
          all   | 300  | if (hadTrouble && ticksSinceTrouble < 20) tell(List.of(seen.getLast())) | ''
          all   | 2000 | tell(List.of(seen.getLast()))                                     | ''
          """)
  void simulations_and_processes_get_the_same_finding(
      String acknowledged, int millis, String more, String finding) throws Exception {
    Subject subject = program(acknowledged, millis, more);
    StepReport report = climb(subject);
    assertThat(
            report.passed()
                ? kinds(report.remarks().stream())
                : Climbs.failure(report).kind().toString())
        .isEqualTo(finding);

    StepJudge judge = LADDER.judge(QUIET);
    RealRun.Completed run =
        QUIET
            .check()
            .real()
            .getLast()
            .start(new Subjects.Fake(subject.program(), subject::run), directory, Journal.NONE);
    assertThat(kinds(Stream.concat(run.failure(judge).stream(), run.remarks(judge).stream())))
        .isEqualTo(finding);
  }

  private static String kinds(Stream<Finding> findings) {
    return findings.map(Finding::kind).distinct().collect(Collectors.joining(" "));
  }

  private Subject program(String acknowledged, int millis, String more) throws Exception {
    return Subjects.compiled(directory, source(acknowledged, millis, more));
  }

  /** Leaves out the step's seeds, and its run without a fault. */
  private StepReport climb(Subject subject) throws Exception {
    Check faults = new Check.All(((Check.All) QUIET.check()).checks().stream().skip(2).toList());
    return Climbs.check(LADDER, "quiet", faults, subject, directory);
  }
}
