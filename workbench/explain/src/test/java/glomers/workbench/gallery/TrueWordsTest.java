package glomers.workbench.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.workbench.correct.CorrectProgram;
import glomers.workbench.correct.FanOut;
import glomers.workbench.correct.Variants;
import glomers.workbench.run.Recordings;
import glomers.workbench.run.RelayNode;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Topology;
import glomers.workbench.values.Explanation;
import glomers.workbench.values.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks every sentence of an explanation against the journal, independently of the code that made
 * the sentence. The programs here send values only in {@code message} and {@code messages}.
 */
class TrueWordsTest {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Pattern SENT =
      Pattern.compile(
          "(n\\d+) sent it to (n\\d+) at ([\\d.]+) s \\(message (\\d+), type [a-z_]+\\), (.*)\\.");
  private static final Pattern SENT_TO_SEVERAL =
      Pattern.compile(
          "^([n\\d, ]+) sent it to ([n\\d, ]+) (?:at|between) ([\\d.]+) s(?: and ([\\d.]+) s)? \\(messages ([\\d, ]+)(?: and (\\d+) more)?, type [a-z_]+\\), but (.*)");
  private static final Pattern CUT_SINCE =
      Pattern.compile(" stopped it( in flight)? \\(.*, from ([\\d.]+) s");
  private static final Pattern AGAIN =
      Pattern.compile("Nobody sent it to ([n\\d, ]+) again( before [\\d.]+ s)?\\.");
  private static final Pattern NOBODY =
      Pattern.compile(
          "Nobody sent it to ([n\\d, ]+)( before [\\d.]+ s)?: it got no further than ([n\\d,"
              + " ]+)\\.");
  private static final Pattern NO_FURTHER =
      Pattern.compile("(n\\d+) did not send it to any other node( before [\\d.]+ s)?\\.");

  private static final Pattern THERE_WERE =
      Pattern.compile(
          "There were (\\d+) more attempts(?: before [\\d.]+ s)?\\. In the last one, (.*)");
  private static final Pattern GOT =
      Pattern.compile("(n\\d+) got it at ([\\d.]+) s, from (n\\d+)\\.");
  private static final Pattern HOP = Pattern.compile("(n\\d+) -> (n\\d+) at ([\\d.]+) s");
  private static final Pattern STILL =
      Pattern.compile("(n\\d+) still did not show it in the read at ([\\d.]+) s\\.");
  private static final List<Pattern> PATTERNS =
      List.of(
          SENT, SENT_TO_SEVERAL, CUT_SINCE, AGAIN, NOBODY, NO_FURTHER, THERE_WERE, GOT, HOP, STILL);
  private static final Queue<Set<Pattern>> MATCHED_PER_RUN = new ConcurrentLinkedQueue<>();

  @TempDir Path directory;

  record Run(
      String name, ScenarioBuilder scenario, Supplier<NodeProgram> program, List<String> args) {
    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Run> runs() {
    Map<String, Supplier<NodeProgram>> programs = new TreeMap<>();
    programs.put("relay", RelayNode::new);
    programs.put("right", FanOut::new);
    Stream.of(
            "RetriesOnce",
            "FirstPeerOnly",
            "NeighboursOnly",
            "StaleReads",
            "ForgetsOnDuplicate",
            "AcknowledgesBeforeStoring")
        .forEach(name -> programs.put(name, Gallery.named(name)));
    List<Run> runs = new ArrayList<>();
    programs.forEach((name, program) -> {
      for (Topology topology : List.of(Topology.LINE, Topology.GRID)) {
        for (long seed = 0; seed < 4; seed++) {
          ScenarioBuilder scenario =
              ScenarioBuilder.of(Challenge.C3B)
                  .nodes(6)
                  .topology(topology)
                  .latency(30)
                  .interval(4)
                  .repeatValues(seed % 2 == 0 ? 0 : 0.2)
                  .faults(FaultKind.values())
                  .seed(seed);
          String title = name + ", " + topology + ", seed " + seed;
          runs.add(new Run(title, scenario, program, List.of()));
        }
      }
    });
    return Stream.concat(runs.stream(), correct());
  }

  /** Correct programs of other designs: with lists of values, pulls, leaders, batches. */
  private static Stream<Run> correct() {
    return CorrectProgram.all().stream()
        .map(program ->
            new Run(
                program.toString(),
                ScenarioBuilder.of(Challenge.C3B).faults(FaultKind.values()).interval(4).seed(3),
                program.program(),
                program.args()));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("runs")
  void the_journal_confirms_every_sentence(Run run) throws Exception {
    String[] args = run.args.toArray(String[]::new);
    MATCHED_PER_RUN.add(
        check(Recordings.simulate(run.scenario.build(), run.program, directory, args)));
  }

  /**
   * Fails if a pattern matched nothing, because rewording a sentence would otherwise disable its
   * check. Some sentences are rare, so this applies only if all runs were selected and passed.
   */
  @AfterAll
  static void every_pattern_matched_a_sentence() {
    if (MATCHED_PER_RUN.size() == runs().count()) {
      List<Pattern> unmatched = new ArrayList<>(PATTERNS);
      MATCHED_PER_RUN.forEach(unmatched::removeAll);
      assertThat(unmatched).as("patterns that match no sentence").isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 8, 9})
  void along_a_line_a_late_value_is_told_with_the_partition_that_held_it_up(long seed)
      throws Exception {
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3C)
            .topology(Topology.LINE)
            .seconds(8)
            .interval(4)
            .seed(seed)
            .build();
    Recording run = Recordings.simulate(scenario, Variants.RelaysAlongTopology::new, directory);
    assertThat(run.outcome().workload().lost()).isEmpty();
    check(run);
    for (Explanation explanation : run.explanations()) {
      assertThat(explanation.why())
          .as(explanation.toString())
          .anyMatch(text ->
              text.matches(
                  "n\\d sent it to n\\d .* s \\(messages? .*, type broadcast\\), but partition \\d (stopped .* \\(.*, from .* s to .* s\\)|.*and partition \\d stopped .*)\\."));
    }
  }

  /** Checks all explanations of a run, and returns the patterns that matched a sentence. */
  private static Set<Pattern> check(Recording run) throws IOException {
    assertThat(run.explanations())
        .isNotEmpty()
        .allSatisfy(it ->
            assertThat(new Explanation(it.value(), it.outcome(), it.cause(), it.why()).briefWhy())
                .as("the brief sentences of a stored run")
                .isEqualTo(it.briefWhy()));
    List<JsonNode> messages =
        Files.readAllLines(run.journal()).stream()
            .map(JSON::readTree)
            .filter(entry -> entry.get("src").asString().startsWith("n"))
            .filter(entry -> entry.get("dest").asString().startsWith("n"))
            .toList();
    Set<Pattern> matched = new HashSet<>();
    for (Explanation explanation : run.explanations()) {
      List<Entry> carriers =
          messages.stream()
              .filter(entry -> carries(entry.get("body"), explanation.value()))
              .map(Entry::of)
              .toList();
      Check check = new Check(explanation, carriers);
      check.all();
      matched.addAll(check.matched);
    }
    return matched;
  }

  private static boolean carries(JsonNode body, long value) {
    return body.path("message").asLong(-1) == value
        || body.path("messages").valueStream().anyMatch(element -> element.asLong() == value);
  }

  /** Times are formatted as in the sentences, to the millisecond. */
  record Entry(long id, String src, String dest, String sent, String arrived, String lostBy) {
    static Entry of(JsonNode entry) {
      return new Entry(
          entry.get("id").asLong(),
          entry.get("src").asString(),
          entry.get("dest").asString(),
          seconds(entry.get("sent").asLong()),
          entry.has("received")
              ? seconds(entry.get("received").asLong())
              : entry.has("lost") ? "lost" : "in flight",
          entry.path("by").asString(""));
    }

    private static String seconds(long nanos) {
      return String.format(Locale.ROOT, "%.3f", nanos / 1e9);
    }
  }

  private static final class Check {
    private final Explanation explanation;
    private final List<Entry> journal;
    private final Set<Pattern> matched = new HashSet<>();
    private String before = "99999";
    private final Set<Long> lastIds = new HashSet<>();
    private Set<String> had = Set.of();

    Check(Explanation explanation, List<Entry> journal) {
      this.explanation = explanation;
      this.journal = journal;
    }

    void all() {
      for (String sentence : explanation.sentences()) {
        found(STILL, sentence, match -> before = match.group(2));
        found(SENT, sentence, this::sent);
        found(SENT_TO_SEVERAL, sentence, this::sentToSeveral);
        found(AGAIN, sentence, this::again);
        found(NOBODY, sentence, this::nobody);
        found(NO_FURTHER, sentence, this::noFurther);

        found(THERE_WERE, sentence, match -> assertThat(match.group(2)).matches(SENT));
        found(GOT, sentence, match -> got(match.group(3), match.group(1), match.group(2)));
        if (sentence.startsWith("It finally reached ")) {
          found(HOP, sentence, hop -> got(hop.group(1), hop.group(2), hop.group(3)));
        }
      }
    }

    /** The sentence covers every message to these nodes in its time, and all were stopped. */
    private void sentToSeveral(MatchResult match) {
      String end = Optional.ofNullable(match.group(4)).orElse(match.group(3));
      List<String> senders = List.of(match.group(1).split(", "));
      List<String> nodes = List.of(match.group(2).split(", "));
      List<Entry> entries =
          journal.stream()
              .filter(it -> senders.contains(it.src) && nodes.contains(it.dest))
              .filter(it -> Double.parseDouble(it.sent) <= Double.parseDouble(end))
              .toList();
      List<Long> ids = entries.stream().map(Entry::id).distinct().sorted().toList();
      List<Long> named = Stream.of(match.group(5).split(", ")).map(Long::valueOf).toList();
      int more = match.group(6) == null ? 0 : Integer.parseInt(match.group(6));
      assertThat(ids).as(match.group()).containsAll(named).hasSize(named.size() + more);
      assertThat(entries).as(match.group()).allMatch(it -> it.arrived.equals("lost"));
      assertThat(entries).extracting(Entry::sent).contains(match.group(3), end);
      assertThat(entries).extracting(Entry::src).hasSameElementsAs(senders);
      assertThat(entries).extracting(Entry::dest).hasSameElementsAs(nodes);
      for (long id : ids) {
        assertThat(entries)
            .as(match.group())
            .anyMatch(it ->
                it.id == id
                    && (match.group(7).contains(it.lostBy)
                        || match.group(7).contains(" was down")));
      }
      lastIds.add(ids.getLast());
    }

    private void sent(MatchResult match) {
      List<Entry> entries =
          journal.stream().filter(entry -> entry.id == Long.parseLong(match.group(4))).toList();
      assertThat(entries).as(match.group()).isNotEmpty();
      assertThat(entries)
          .allMatch(entry -> entry.src.equals(match.group(1)) && entry.dest.equals(match.group(2)))
          .allMatch(entry -> entry.sent.equals(match.group(3)));
      String fate = match.group(5);
      if (fate.startsWith("and it was delivered at ")) {
        String time = fate.split(" ")[5];
        assertThat(entries).as(match.group()).anyMatch(entry -> entry.arrived.equals(time));
      } else if (fate.startsWith("but ")) {
        assertThat(entries)
            .as(match.group())
            .allMatch(entry -> entry.arrived.equals("lost"))
            .anyMatch(
                entry -> fate.matches("but (the network lost it \\()?" + entry.lostBy + "\\b.*"));
        found(
            CUT_SINCE,
            fate,
            cut -> {
              double ahead = Double.parseDouble(cut.group(2)) - Double.parseDouble(match.group(3));
              assertThat(cut.group(1) == null ? -ahead : ahead)
                  .as(match.group())
                  .isGreaterThanOrEqualTo(-0.0001);
            });
      } else {
        assertThat(fate).startsWith("and it was still in flight");
        assertThat(entries).as(match.group()).noneMatch(entry -> entry.arrived.matches("[\\d.]+"));
      }
      lastIds.add(Long.valueOf(match.group(4)));
    }

    /** The sentences so far cover the last message that was sent to the node in time. */
    private void again(MatchResult match) {
      for (String node : match.group(1).split(", ")) {
        assertThat(attemptsTo(Set.of(node)))
            .as(explanation + ": " + match.group())
            .isNotEmpty()
            .allMatch(entry -> entry.arrived.equals("lost"))
            .allMatch(entry -> entry.id <= Collections.max(lastIds));
      }
    }

    private void nobody(MatchResult match) {
      Set<String> nodes = Set.of(match.group(1).split(", "));
      assertThat(attemptsTo(nodes)).as(explanation + ": " + match.group()).isEmpty();
      had = Set.of(match.group(3).split(", "));
      Set<String> got =
          journal.stream()
              .filter(entry -> entry.arrived.matches("[\\d.]+") && isInTime(entry.arrived))
              .map(Entry::dest)
              .collect(Collectors.toSet());
      assertThat(had).as(explanation + ": " + match.group()).containsAll(got);
      assertThat(had).doesNotContainAnyElementsOf(nodes);
    }

    private void noFurther(MatchResult match) {
      assertThat(
              journal.stream()
                  .filter(entry -> isInTime(entry.sent) && had.contains(entry.src))
                  .map(Entry::dest))
          .as(explanation + ": " + match.group())
          .allMatch(had::contains);
    }

    private void got(String src, String dest, String time) {
      assertThat(journal)
          .as(explanation.toString())
          .anyMatch(entry ->
              entry.src.equals(src) && entry.dest.equals(dest) && entry.arrived.equals(time));
    }

    private List<Entry> attemptsTo(Set<String> nodes) {
      return journal.stream()
          .filter(entry -> nodes.contains(entry.dest) && isInTime(entry.sent))
          .toList();
    }

    private boolean isInTime(String time) {
      return Double.parseDouble(time) < Double.parseDouble(before);
    }

    private void found(Pattern pattern, String sentence, Consumer<MatchResult> check) {
      for (MatchResult match : pattern.matcher(sentence).results().toList()) {
        matched.add(pattern);
        check.accept(match);
      }
    }
  }
}
