package glomers.workbench.game;

import glomers.workbench.finding.Phrases;
import glomers.workbench.game.Position.Result;
import glomers.workbench.game.Position.Value;
import glomers.workbench.game.Position.Verdict;
import glomers.workbench.text.Series;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Decides from the final reads whether the player has won, and says why.
 *
 * @param values the values that were given, as of the moment when the reads began
 * @param unanswered those of them whose broadcast has got no answer
 * @param reads returns a node's final read; empty if the node gave no proper answer
 * @param crashes the nodes that have crashed
 * @param period how long the network has been perfect, in words
 */
record Judge(
    Rules rules,
    List<Value> values,
    List<Value> unanswered,
    Function<String, Optional<List<String>>> reads,
    List<String> crashes,
    String period) {
  private static final int MAX_LISTED = 5;

  /** Whether a missing value can still arrive. */
  enum Outlook {
    NOTHING_LEFT,
    TIMER_LEFT,
    UNKNOWN
  }

  /** A node that lacks, repeats or invents a value, or has not answered its broadcast. */
  record Breach(String value, String node, boolean isRepeated) {}

  Judge {
    unanswered = unanswered.stream().filter(it -> !crashes.contains(it.origin())).toList();
  }

  /** Whether something is missing, and more time could mend all that is wrong. */
  boolean mayBeLate() {
    return !broken().isEmpty() && broken().stream().noneMatch(Breach::isRepeated);
  }

  /** Returns the breaches that count for the goal. The player wins if there is one. */
  List<Breach> breaches() {
    return switch (rules.goal()) {
      case BROKEN_PROMISE -> broken();
      case DUPLICATE -> broken().stream().filter(it -> it.isRepeated && isGiven(it.value)).toList();
      case SURVIVORS_DISAGREE ->
          crashes.isEmpty() || !silent().isEmpty() ? List.of() : disagreements();
    };
  }

  /** Returns each breach of the promise. */
  private List<Breach> broken() {
    List<Breach> all = new ArrayList<>();
    for (String node : whose(_ -> true)) {
      for (Value value : values) {
        int times = Collections.frequency(read(node), value.value());
        if (times > 1 || (times == 0 && value.isAcknowledged())) {
          all.add(new Breach(value.value(), node, times > 1));
        }
      }
      invented(node).forEach(value -> all.add(new Breach(value, node, true)));
    }
    unanswered.forEach(it -> all.add(new Breach(it.value(), it.origin(), false)));
    // Repeated and invented values come first. If a limit halted the game, only they have won it.
    all.sort(Comparator.comparing(it -> !it.isRepeated));
    return all;
  }

  /** Returns the values that one surviving node lacks, and another has. */
  private List<Breach> disagreements() {
    Set<String> held = new TreeSet<>();
    survivors().forEach(node -> held.addAll(read(node)));
    return survivors().stream()
        .flatMap(node -> held.stream().map(value -> new Breach(value, node, false)))
        .filter(it -> !read(it.node).contains(it.value))
        .toList();
  }

  /**
   * Judges the game.
   *
   * @param rescues why the attack failed; told only if the player has not won
   */
  Verdict decide(Outlook outlook, List<String> rescues) {
    Rules.Goal goal = rules.goal();
    boolean isBroken = !broken().isEmpty();
    boolean isWon = !breaches().isEmpty() && (silent().isEmpty() || goal != Rules.Goal.DUPLICATE);
    List<String> sentences = new ArrayList<>(missing(outlook));
    for (Value value : unanswered) {
      sentences.add(
          "%s never crashed, but has not answered the broadcast of %s after %s on a perfect network."
              .formatted(value.origin(), value.value(), period));
    }
    sentences.addAll(duplicates());
    sentences.addAll(invented());
    if (!silent().isEmpty()) {
      sentences.add(names(silent()) + " did not answer the final read with a list of values.");
      return new Verdict(isWon ? Result.WON : Result.NOT_JUDGED, sentences, caveats(outlook));
    }
    if (values.isEmpty() && !isBroken) {
      sentences.add("You gave no value, so there was no promise to break.");
    } else if (!isBroken && values.stream().anyMatch(Value::isAcknowledged)) {
      sentences.add("In the end, every node lists each acknowledged value exactly once.");
    }
    values.stream()
        .filter(it -> !it.isAcknowledged() && !unanswered.contains(it))
        .map(this::unacknowledged)
        .forEach(sentences::add);
    if (isBroken && !isWon) {
      sentences.add(
          "So the promise is broken, but the puzzle's goal is missed: " + whyMissed(goal) + ".");
    } else if (isWon && goal == Rules.Goal.SURVIVORS_DISAGREE) {
      sentences.add(names(survivors()) + " did not crash, and yet they disagree.");
    }
    if (!isWon && values.stream().anyMatch(Value::isAcknowledged)) {
      sentences.addAll(isBroken ? sentences.size() : 0, rescues);
    }
    return new Verdict(isWon ? Result.WON : Result.NOT_WON, sentences, caveats(outlook));
  }

  /**
   * Judges a game that a limit has halted. A missing value may only be late, but a read that
   * repeats or invents a value wins at any time.
   */
  Verdict decideEarly(Verdict halted) {
    if (breaches().stream().noneMatch(Breach::isRepeated)) {
      return halted;
    }
    List<String> sentences = new ArrayList<>(duplicates());
    if (rules.goal() == Rules.Goal.BROKEN_PROMISE) {
      sentences.addAll(invented());
    }
    sentences.add("The nodes were read early, because the game had reached one of its limits.");
    return new Verdict(Result.WON, sentences, List.of());
  }

  private List<String> caveats(Outlook outlook) {
    boolean mayArrive =
        values.stream()
            .anyMatch(it ->
                it.isAcknowledged()
                    && !whose(read -> read.contains(it.value())).isEmpty()
                    && !whose(read -> !read.contains(it.value())).isEmpty());
    return outlook == Outlook.TIMER_LEFT && (mayArrive || !unanswered.isEmpty())
        ? List.of(
            "The game stops here, and can't rule out that a timer could still deliver what is missing.")
        : List.of();
  }

  private List<String> missing(Outlook outlook) {
    List<String> sentences = new ArrayList<>();
    for (Value value : values) {
      List<String> lacking = breaching(value, false);
      if (value.isAcknowledged() && !lacking.isEmpty()) {
        sentences.add(
            "%s acknowledged %s, but %s it after %s on a perfect network.%s"
                .formatted(
                    value.origin(),
                    value.value(),
                    subject(lacking, "lacks", "lack"),
                    period,
                    outlook == Outlook.NOTHING_LEFT
                        ? " No message and no timer is left, so it is lost."
                        : ""));
      }
    }
    return sentences;
  }

  private List<String> duplicates() {
    List<String> sentences = new ArrayList<>();
    for (Value value : values) {
      List<String> nodes = breaching(value, true);
      if (!nodes.isEmpty()) {
        sentences.add(subject(nodes, "lists", "list") + " " + value.value() + " more than once.");
      }
    }
    return sentences;
  }

  private List<String> invented() {
    return whose(read -> !read.stream().allMatch(this::isGiven)).stream()
        .map(it -> it + " lists " + Phrases.some(invented(it), MAX_LISTED) + ", which nobody gave.")
        .toList();
  }

  private List<String> invented(String node) {
    return read(node).stream().filter(it -> !isGiven(it)).distinct().toList();
  }

  private boolean isGiven(String value) {
    return values.stream().anyMatch(it -> it.value().equals(value));
  }

  /** Returns the nodes that break the promise for a value. */
  private List<String> breaching(Value value, boolean isRepeated) {
    return broken().stream()
        .filter(it -> it.value.equals(value.value()) && it.isRepeated == isRepeated)
        .map(Breach::node)
        .toList();
  }

  private String unacknowledged(Value value) {
    List<String> holders = whose(read -> read.contains(value.value()));
    return "%s never acknowledged %s before the final reads, so that value wins you nothing. %s it."
        .formatted(
            value.origin(),
            value.value(),
            holders.isEmpty() ? "No node has" : subject(holders, "has", "have"));
  }

  private String whyMissed(Rules.Goal goal) {
    if (goal == Rules.Goal.DUPLICATE) {
      return "no node lists a value twice";
    }
    return crashes.isEmpty()
        ? "no node has crashed"
        : names(survivors()) + ", which did not crash, agree";
  }

  private List<String> silent() {
    return rules.nodeIds().stream().filter(node -> reads.apply(node).isEmpty()).toList();
  }

  private List<String> survivors() {
    return rules.nodeIds().stream().filter(node -> !crashes.contains(node)).toList();
  }

  private List<String> read(String node) {
    return reads.apply(node).orElseThrow();
  }

  /** Returns the nodes that have answered, and whose read passes a test. */
  private List<String> whose(Predicate<List<String>> test) {
    return rules.nodeIds().stream()
        .filter(node -> reads.apply(node).filter(test).isPresent())
        .toList();
  }

  private static String subject(List<String> nodes, String singular, String plural) {
    return names(nodes) + " " + (nodes.size() == 1 ? singular : plural);
  }

  private static String names(List<String> nodes) {
    return Series.of(nodes, "and");
  }
}
