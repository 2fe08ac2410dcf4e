package glomers.workbench.analyze;

import glomers.workbench.checker.CheckResult;
import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.report.Results;
import glomers.workbench.run.TargetsResult;
import glomers.workbench.scenario.Targets;
import glomers.workbench.text.DeepJson;
import glomers.workbench.text.Printable;
import glomers.workbench.values.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the workbench concluded about a run, read from its {@code results.json}. The history alone
 * can't give the same verdict, because it lacks the messages, the settings and the nodes' names.
 * Immutable.
 *
 * @param findings the stored findings, but without {@code not-everywhere} if lost values are the
 *     reason
 * @param missing the number of missing values, if it is stored
 * @param unmetTargets the result for the targets, if one was missed or is in doubt
 */
public record StoredResults(
    Verdict verdict,
    List<Finding> findings,
    List<Explanation> explanations,
    Optional<Integer> missing,
    Optional<TargetsResult> unmetTargets) {
  private static final Pattern VALUE = Pattern.compile("\\bvalue (-?\\d{1,15})\\b");
  private static final JsonMapper JSON = new JsonMapper(DeepJson.ofRecords().build());

  /**
   * Reads the results beside a history. Returns empty if they are absent, damaged, or of another
   * run.
   */
  public static Optional<StoredResults> beside(Path history, CheckResult checked) {
    try {
      JsonNode results = JSON.readTree(Files.readAllBytes(history.resolveSibling("results.json")));
      if (!history.endsWith("history.jsonl") || !matches(results, checked)) {
        return Optional.empty();
      }
      return Stream.of(Verdict.values())
          .filter(verdict -> verdict.toJson().toString().equals(results.path("valid?").asString()))
          .findFirst()
          .map(verdict ->
              new StoredResults(
                  verdict,
                  findings(results),
                  results
                      .path("explanations")
                      .valueStream()
                      .map(StoredResults::explanation)
                      .toList(),
                  results.optional(Results.MISSING_COUNT).map(JsonNode::asInt),
                  unmetTargets(results.path("targets"), checked)));
    } catch (IOException | JacksonException e) {
      return Optional.empty(); // the history can be judged without them
    }
  }

  /**
   * Whether the counts of operations and values agree. A stopped run stores no counts of values.
   */
  private static boolean matches(JsonNode results, CheckResult checked) {
    JsonNode values = results.path("workload");
    boolean sameValues =
        isSame(values.path("attempt-count"), checked.workload().attempts())
            && isSame(values.path("stable-count"), checked.workload().stableCount())
            && isSame(values.path("stale-count"), checked.workload().stale().size())
            && isSame(values.path("lost"), checked.workload().lost());
    return isSame(results.at("/stats/count"), checked.stats().all().total())
        && isSame(results.at("/stats/ok-count"), checked.stats().all().ok())
        && (sameValues || results.has("stopped"));
  }

  private static boolean isSame(JsonNode stored, Object computed) {
    return Results.json(stored).equals(Results.json(computed));
  }

  private static Optional<TargetsResult> unmetTargets(JsonNode stored, CheckResult checked) {
    Targets targets =
        new Targets(
            stored.path("msgs-per-op-under").asDouble(0),
            stored.path("median-ms-under").asLong(0),
            stored.path("max-ms-under").asLong(0));
    boolean isSlow = targets.areMissedBy(checked.workload().stableLatencies());
    List<String> reasons = stored.path("reasons").valueStream().map(StoredResults::text).toList();
    return Stream.of(TargetsResult.Status.MISSED, TargetsResult.Status.IN_DOUBT)
        .filter(status -> status.toString().equals(stored.path("status").asString("")))
        .findFirst()
        .map(status -> new TargetsResult(status, reasons, List.of(), isSlow));
  }

  private static List<Finding> findings(JsonNode results) {
    boolean hasLost = !results.at("/workload/lost").isEmpty();
    return results
        .path("findings")
        .valueStream()
        .flatMap(stored -> finding(stored).stream())
        .filter(finding -> !(hasLost && finding.is(FindingKind.NOT_EVERYWHERE)))
        .toList();
  }

  private static Optional<Finding> finding(JsonNode stored) {
    // A stored run may have another name for held-back.
    String id = stored.path("kind").asString().replace("not-flushed", "held-back");
    return Stream.of(FindingKind.values())
        .filter(kind -> kind.toString().equals(id))
        .findFirst()
        .map(kind ->
            new Finding(
                kind,
                stored.optional("node").map(StoredResults::text),
                text(stored.path("message"))))
        .map(StoredResults::withValue);
  }

  /** The format has no field for a finding's value, so only the stored message has it. */
  private static Finding withValue(Finding stored) {
    Matcher value = VALUE.matcher(stored.message());
    return value.find() ? stored.withValue(Long.parseLong(value.group(1))) : stored;
  }

  private static Explanation explanation(JsonNode stored) {
    List<String> sentences = stored.path("text").valueStream().map(StoredResults::text).toList();
    return new Explanation(
        stored.path("value").asLong(),
        text(stored.path("outcome")),
        text(stored.path("cause")),
        sentences);
  }

  private static String text(JsonNode stored) {
    return Printable.of(stored.asString());
  }
}
