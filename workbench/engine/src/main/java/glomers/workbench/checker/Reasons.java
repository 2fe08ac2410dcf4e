package glomers.workbench.checker;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Phrases;
import glomers.workbench.history.Failures;
import glomers.workbench.history.Operation;
import glomers.workbench.history.Operation.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * The reasons why the verdict on a history is not <em>valid</em>, apart from lost values: an
 * operation never succeeded, too few operations succeeded, or no value could be judged. Each lost
 * value has an explanation of its own. The class is long because it has the words for each reason.
 * Not thread-safe.
 */
public final class Reasons {
  /** The maximum number of nodes described in a reason. */
  private static final int MAX_NODES = 3;

  /** The maximum number of values listed in a reason. */
  private static final int MAX_VALUES = 5;

  /** Sorts n2 before n10. */
  private static final Comparator<String> BY_NUMBER =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  private final Collection<Operation> history;
  private final Failures failures;
  private final List<Finding> reasons = new ArrayList<>();

  private Reasons(Collection<Operation> history, Failures failures) {
    this.history = history;
    this.failures = failures;
  }

  /**
   * Finds the reasons. The list is empty if the history is valid, or invalid only because of lost
   * values.
   */
  public static List<Finding> of(
      Collection<Operation> history, CheckResult checkResult, Failures failures) {
    Reasons reasons = new Reasons(history, failures);
    checkResult.stats().byFunction().forEach(reasons::neverOk);
    if (checkResult.workload().verdict() == Verdict.UNKNOWN) {
      reasons.nothingStable(checkResult.workload());
    }
    return reasons.reasons;
  }

  /** The reason not to call a stored history good: operations without an end. */
  public static Optional<Finding> unfinished(Collection<Operation> history) {
    long open =
        history.stream()
            .filter(Operation::byClient)
            .mapToLong(operation -> operation.type() == Type.INVOKE ? 1 : -1)
            .sum();
    String text =
        Phrases.count(open, "operation")
            + " started but never finished. Perhaps the test was killed or the file was truncated."
            + " Only the recorded operations were checked";
    return open > 0 ? Optional.of(new Finding(FindingKind.UNFINISHED, text)) : Optional.empty();
  }

  /**
   * Malformed replies in a history of the real Maelstrom, to operations of which others succeeded:
   * the rest are reasons for the verdict.
   */
  public static Optional<Finding> malformedReplies(Collection<Operation> history, Stats stats) {
    Map<String, Integer> replies = new TreeMap<>();
    history.stream()
        .filter(operation -> operation.byClient() && operation.type() == Type.INFO)
        .filter(end -> stats.byFunction().get(end.function()).verdict() == Verdict.VALID)
        .flatMap(end -> end.malformedReply().stream())
        .forEach(reply -> replies.merge(reply, 1, Integer::sum));
    return replies.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Finding(FindingKind.MALFORMED_REPLY, "nodes replied with " + times(replies)));
  }

  /** The nodes that stopped answering, and a text about them, unless only one reply is missing. */
  public record SilentEnd(Set<String> nodes, Optional<String> text) {}

  /**
   * Finds the nodes in a stored history that stopped answering, as after a crash.
   *
   * @param excused the nodes to leave out, because a fault explains their silence
   */
  public static SilentEnd silentEnd(
      Collection<Operation> history, Failures failures, List<String> excused) {
    Map<String, Operation> lastReply = new LinkedHashMap<>(); // by node
    Map<Integer, Operation> pending = new LinkedHashMap<>(); // by process
    Map<String, Integer> unanswered = new TreeMap<>(BY_NUMBER); // by node, since its last reply
    for (Operation operation : history.stream().filter(Operation::byClient).toList()) {
      String node = failures.nodeOf().apply(operation.process());
      if (operation.type() == Type.INVOKE) {
        pending.put(operation.process(), operation);
      } else if (!operation.timedOut()) {
        lastReply.put(node, operation);
        unanswered.remove(node);
      } else if (!lastReply.containsKey(node)
          || pending.getOrDefault(operation.process(), operation).time()
              >= lastReply.get(node).time()) {
        unanswered.merge(node, 1, Integer::sum);
      }
    }
    excused.forEach(unanswered::remove);
    List<String> nodes = new ArrayList<>();
    unanswered.forEach((node, count) -> {
      String last =
          lastReply.containsKey(node)
              ? "to have stopped replying after " + lastReply.get(node).seconds() + " s"
              : "not to have replied";
      String verb = node.equals(Failures.UNNAMED_NODES) ? "seem" : "seems";
      nodes.add(
          "%s %s %s: %s timed out".formatted(node, verb, last, Phrases.count(count, "operation")));
    });
    boolean isMany = unanswered.values().stream().mapToInt(Integer::intValue).sum() > 1;
    Optional<String> text = isMany ? Optional.of(String.join("\n", nodes)) : Optional.empty();
    return new SilentEnd(unanswered.keySet(), text);
  }

  /**
   * The reason for a history that misses the requested availability.
   *
   * @param wanted the share of operations that must succeed, from 0 to 1; empty if it is not known
   */
  public static Finding unavailable(
      Collection<Operation> history, Stats stats, OptionalDouble wanted, Failures failures) {
    String share =
        wanted.stream()
            .mapToObj(it -> it == 1 ? "all" : BigDecimal.valueOf(it).movePointRight(2) + "%")
            .findFirst()
            .orElse("more");
    return new Finding(
        FindingKind.UNAVAILABLE,
        "%s of %s operations succeeded, while --availability requires %s to succeed. Failures: %s"
            .formatted(
                stats.all().ok(),
                stats.invoked(),
                share,
                new Reasons(history, failures).failures((invocation, end) -> true)));
  }

  private void neverOk(String function, Stats.Count count) {
    if (count.verdict() == Verdict.INVALID) {
      BiPredicate<Operation, Operation> own = (invocation, end) -> end.function().equals(function);
      String outcome = count.total() == 0 ? "none finished" : failures(own);
      boolean hadChance =
          count.total() == 0 || !failures(own.and(failures::isNotDueToCrash)).isEmpty();
      FindingKind kind =
          function.equals(Operation.READ)
              ? FindingKind.NEVER_OK_READ
              : FindingKind.NEVER_OK_BROADCAST;
      reasons.add(
          new Finding(
              hadChance ? kind : FindingKind.NO_CHANCE,
              "no %s succeeded (%s tried): %s".formatted(function, count.total(), outcome)));
    }
  }

  /**
   * Describes how operations failed: for each node, the kinds of failure and the number of each.
   *
   * @param which tests an operation's invocation and its end
   */
  private String failures(BiPredicate<Operation, Operation> which) {
    Map<String, Map<String, Integer>> byNode = new TreeMap<>(BY_NUMBER);
    Map<Integer, Operation> pending = new TreeMap<>(); // by process
    String quoted = ""; // only one text, because each may differ from the others
    for (Operation operation : history) {
      Operation invocation = pending.getOrDefault(operation.process(), operation);
      if (operation.type() == Type.INVOKE) {
        pending.put(operation.process(), operation);
      } else if (operation.byClient()
          && operation.type() != Type.OK
          && which.test(invocation, operation)) {

        byNode
            .computeIfAbsent(nodeOf(operation), node -> new TreeMap<>())
            .merge(failures.of(invocation, operation), 1, Integer::sum);
        List<?> error = operation.error().orElse("") instanceof List<?> parts ? parts : List.of();
        if (quoted.isEmpty() && error.size() > 1 && error.get(1) instanceof String text) {
          quoted = text.isEmpty() ? "" : ". The first error message was \"" + text + "\"";
        }
      }
    }
    int shown = byNode.size() == MAX_NODES + 1 ? MAX_NODES + 1 : MAX_NODES;
    String described =
        byNode.entrySet().stream()
            .limit(shown)
            .map(entry -> entry.getKey() + " " + times(entry.getValue()))
            .collect(Collectors.joining("; "));
    int more = byNode.size() - shown;
    return described
        + (more > 0 ? "; requests also failed on " + Phrases.count(more, "more node") : "")
        + quoted;
  }

  private static String times(Map<String, Integer> errors) {
    return errors.entrySet().stream()
        .map(entry ->
            "%s (%s)"
                .formatted(
                    entry.getKey(), entry.getValue() == 1 ? "once" : entry.getValue() + " times"))
        .collect(Collectors.joining(" and "));
  }

  private void nothingStable(SetFull.Result workload) {
    String why =
        workload.attempts() == 0
            ? "no client broadcast a value, so there is nothing to check. Run the test for longer,"
                + " or at a higher rate"
            : "the test can't tell whether a value is missing. " + unjudged(workload.neverRead());
    reasons.add(new Finding(FindingKind.NOTHING_STABLE, why));
  }

  /** Describes why these values can't be judged. */
  private String unjudged(List<Long> values) {
    Set<Long> known = new LinkedHashSet<>();
    history.stream()
        .filter(Operation::byClient)
        .forEach(operation -> {
          if (operation.isBroadcast() && operation.type() == Type.OK) {
            known.add(operation.broadcastValue());
          } else if (operation.isOkRead()) {
            known.addAll(operation.reading().values());
          }
        });
    List<Long> unknown = values.stream().filter(value -> !known.contains(value)).toList();
    List<Long> early = values.stream().filter(known::contains).toList();
    List<String> parts = new ArrayList<>();
    if (!unknown.isEmpty()) {
      parts.add("No node acknowledged or showed " + some(unknown));
    }
    if (!early.isEmpty()) {
      parts.add("No successful read began late enough to check " + some(early));
    }
    return String.join(". ", parts);
  }

  private String nodeOf(Operation operation) {
    return failures.nodeOf().apply(operation.process());
  }

  private static String some(List<Long> values) {
    return Phrases.values(values, MAX_VALUES);
  }
}
