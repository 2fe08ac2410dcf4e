package glomers.workbench.values;

import static glomers.workbench.values.TransmissionText.names;
import static glomers.workbench.values.TransmissionText.seconds;

import glomers.workbench.cluster.LoggedException;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.journal.Journal;
import glomers.workbench.journal.MessageColumns;
import glomers.workbench.journal.Transmission;
import glomers.workbench.network.Crashes;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.run.Outcome;
import glomers.workbench.text.Series;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Why nodes did not have one value in time. It lists the messages that carried the value to them.
 * If there were none, it finds how far the value had come and what stopped it there.
 */
final class Diagnosis {
  /** Maximum number of links on which a value was stuck that are reported. */
  private static final int LINKS_REPORTED = 3;

  /** Maximum number of nodes without a value that are reported. */
  private static final int NODES_REPORTED = 5;

  private final Question question;
  private final Calls calls;
  private final MessageColumns journal;
  private final Dissemination dissemination;
  private final List<String> stores; // the key-value services that nodes used
  private final boolean unseen;
  private final List<String> unread; // had it, and what they wrote is not known
  private final Outcome outcome;
  private final boolean mayGuess; // false if an unknown fault may explain what the code did
  private final Crashes crashes;
  private final CrashLosses crashLosses;
  private final Set<String> suspects = new LinkedHashSet<>(); // had it, and did not pass it on
  private final List<Fact> facts = new ArrayList<>();
  private final List<String> causes = new ArrayList<>(); // the first one sums up the facts
  private boolean isStale;
  private List<String> showingAtTheEnd = List.of(); // known only for a value that is missing

  /**
   * @param unseen whether nodes may have got the value in ways that the messages do not show. If
   *     so, it can't be said that a node did not send it
   */
  Diagnosis(
      Question question,
      TracedRun run,
      Dissemination dissemination,
      boolean unseen,
      Outcome outcome) {
    this.question = question;
    calls = run.calls();
    journal = run.messages();
    this.dissemination = dissemination;
    unread =
        outcome.net().unread().entrySet().stream()
            .filter(last -> dissemination.had(last.getKey()) && last.getValue() < question.before())
            .map(Map.Entry::getKey)
            .filter(node -> dissemination.takenBy(node).isEmpty())
            .toList();
    stores = outcome.net().services().stream().filter(it -> it.endsWith("-kv")).toList();
    this.unseen = unseen || !unread.isEmpty() || !stores.isEmpty();
    this.outcome = outcome;
    mayGuess = !outcome.has(FindingKind.UNKNOWN_FAULT);
    crashes = new Crashes(outcome.injectedFaults());
    crashLosses = new CrashLosses(question, calls, dissemination, crashes);
  }

  /** Sums up the facts that were found, in a clause; empty if they show no cause. */
  String cause() {
    return causes.stream().findFirst().orElse("");
  }

  /** Notes a cause. The format gets the nodes, the value, and the words for the deadline. */
  private void noteCause(String format, List<String> nodes) {
    if (!nodes.isEmpty()) {
      causes.add(format.formatted(names(nodes), "value " + question.value(), question.byThen()));
    }
  }

  /** Why these nodes did not have the value. */
  List<Fact> whyMissing(List<String> lacking) {
    List<String> crashed =
        Stream.concat(lacking.stream(), outcome.net().unread().keySet().stream())
            .distinct()
            .filter(node -> dissemination.takenBy(node).isPresent())
            .toList();
    noteCause("%s crashed, and restarted without %s", crashed);
    facts.addAll(crashLosses.facts(crashed, outcome.scenario().nodeIds(), unseen));
    List<String> holders =
        lacking.stream()
            .filter(node -> dissemination.had(node) && !crashed.contains(node))
            .toList();
    noteCause("%s got %s, but a later read did not show it", holders);
    suspects.addAll(holders);
    Map<Boolean, String> examples = new LinkedHashMap<>(); // one asked by a client, one by a peer
    holders.forEach(node -> examples.putIfAbsent(dissemination.pathTo(node).isEmpty(), node));
    examples.values().forEach(this::reportHolder);
    sayOfRest(
        "%s also got it%s, but did not show it.",
        holders.stream().filter(node -> !examples.containsValue(node)));
    List<String> tried =
        lacking.stream().filter(node -> !dissemination.attemptsTo(node).isEmpty()).toList();
    Collection<List<String>> alike =
        tried.stream()
            .collect(Collectors.groupingBy(this::likeness, LinkedHashMap::new, Collectors.toList()))
            .values();
    alike.stream().limit(NODES_REPORTED).forEach(this::reportAttempts);
    sayOfRest(
        "It was also sent to %s, but did not arrive%s.",
        alike.stream().skip(NODES_REPORTED).flatMap(List::stream));
    List<String> untried =
        lacking.stream().filter(node -> !dissemination.had(node) && !tried.contains(node)).toList();
    if (!untried.isEmpty()) {
      reportNotSent(untried, new LinkedHashSet<>(tried));
    }
    if (!unread.isEmpty() && tried.size() + untried.size() > 0) {
      say(
          "%s had the value, but Maelstrom stopped reading the output of %s. Any later output was not recorded."
              .formatted(names(unread), unread.size() == 1 ? "that node" : "these nodes"));
    }
    suspects.stream()
        .filter(node -> hasStopped(node, question.before()))
        .limit(NODES_REPORTED)
        .forEach(this::reportStopped);
    for (LoggedException thrown :
        SuspectedExceptions.among(outcome.exceptions(), suspects, question).reversed()) {
      facts.addFirst(
          new Fact.Timed(
              thrown.time().orElse(Long.MIN_VALUE), Fact.of(ThrownText.of(thrown) + ".")));
    }
    return facts;
  }

  /** Why these nodes did not show the value in the last reads, although others may have. */
  List<Fact> whyNotAtTheEnd(List<String> lacking, List<String> showing) {
    showingAtTheEnd = question.before() == Question.END ? List.of() : showing;
    whyMissing(lacking);
    if (mayGuess && !question.isLate() && dissemination.attemptsBesides(Set.of()).isEmpty()) {
      lacking.stream()
          .flatMap(node -> dissemination.pathTo(node).stream())
          .filter(hop -> hop.sent() > question.before())
          .min(Comparator.comparingLong(Transmission::id))
          .ifPresent(first ->
              say(
                  "%s did not send it to %s until %s, after the final reads had begun."
                      .formatted(first.src(), first.dest(), seconds(first.sent()))));
    }
    return facts;
  }

  /** Why a node showed the value late, and how the value reached it. */
  List<Fact> whyStale(String node) {
    isStale = true;
    reportEarlierDelays(node);
    whyMissing(List.of(node));
    if (!dissemination.had(node)) {
      say(Arrival.of(node, question, calls, dissemination));
    }
    return facts;
  }

  /**
   * Reports the messages that were stopped on the value's path to the node: the first at each hop,
   * and at the last hop the others, too.
   */
  private void reportEarlierDelays(String node) {
    dissemination.pathTo(node).stream()
        .filter(hop -> dissemination.had(hop.dest()))
        .flatMap(hop -> dissemination.stoppedBefore(hop).stream())
        .limit(LINKS_REPORTED)
        .forEach(stopped -> {
          List<Fact> all = stopped.facts("");
          facts.addAll(stopped.last().dest().equals(node) ? all : all.subList(0, 1));
        });
  }

  /** Reports a node that got the value, but whose read did not contain it. */
  private void reportHolder(String node) {
    Optional<Transmission> first =
        dissemination.pathTo(node).stream().filter(hop -> hop.dest().equals(node)).findFirst();
    long handled = first.map(dissemination::handledAt).orElse(Possession.NEVER);
    facts.addAll(new Holder(node, question, calls, first, handled, journal).facts());
  }

  /**
   * Returns what nodes have in common if one sentence tells of the messages to them all: the same
   * senders, and the same faults, which stopped every message.
   */
  private Object likeness(String node) {
    List<Attempts> all = dissemination.attemptsTo(node);
    List<String> stoppers = stoppers(all);
    return stoppers.isEmpty()
        ? node
        : List.of(stoppers, all.stream().map(it -> it.last().src()).distinct().sorted().toList());
  }

  /** Names what stopped all of these messages; empty unless one sentence can say that. */
  private List<String> stoppers(List<Attempts> all) {
    List<String> names =
        all.stream().flatMap(it -> it.stoppers().stream()).distinct().sorted().toList();
    boolean isOne = names.size() == 1 && !names.contains(Journal.UNREAD_INPUT);
    return all.stream().allMatch(Attempts::allStopped) && (isOne || areFaults(names))
        ? names
        : List.of();
  }

  private boolean areFaults(List<String> names) {
    return outcome.injectedFaults().stream().map(InjectedFault::name).toList().containsAll(names);
  }

  /** Reports the messages with the value that were sent to alike nodes. None arrived in time. */
  private void reportAttempts(List<String> nodes) {
    List<Attempts> all =
        nodes.stream().flatMap(node -> dissemination.attemptsTo(node).stream()).toList();
    Comparator<Transmission> byId = Comparator.comparingLong(Transmission::id);
    List<Transmission> first =
        all.stream().flatMap(some -> some.first().stream()).sorted(byId).toList();
    Transmission last = all.stream().map(Attempts::last).max(byId).orElseThrow();
    int count = all.stream().mapToInt(Attempts::count).sum();
    List<String> stoppers = stoppers(all);
    if (!stoppers.isEmpty()) {
      facts.add(
          new Fact.Timed(first.getFirst().sent(), text -> text.of(first, last, count, stoppers)));
    } else {
      facts.add(Fact.sent(first.getFirst()));
      String more =
          "There were %s more attempts%s. In the last one, "
              .formatted(count - 1, question.isLate() ? "" : question.byThen());
      if (count > 1) {
        facts.add(count == 2 ? Fact.sent(last) : text -> more + text.of(last));
      }
    }
    boolean allStopped = all.stream().allMatch(Attempts::allStopped);
    List<String> senders = all.stream().map(it -> it.last().src()).distinct().toList();
    boolean isGivenUp =
        allStopped
            && !unseen
            && senders.stream().allMatch(this::isHeard)
            && !(isStale && all.stream().anyMatch(dissemination::continued));
    boolean wasRetried = count > all.size();
    if (!isGivenUp || stoppers.isEmpty() || !areFaults(stoppers)) {
      noteCause("%2$s was sent to %1$s, but did not arrive%3$s", nodes);
    } else if (wasRetried) {
      causes.add(Series.of(stoppers, "and") + " stopped " + triesInVain(all, nodes, last));
    } else {
      noteCause(
          Series.of(stoppers, "and") + " kept %2$s from %1$s, and nobody sent it again%3$s", nodes);
    }
    suspects.addAll(allStopped ? senders : List.of());
    Map<String, Long> latest = new LinkedHashMap<>();
    all.forEach(it -> latest.merge(it.last().src(), it.last().sent(), Math::max));
    if (allStopped && !unseen) {
      latest.forEach((sender, time) -> crashLosses.since(sender, time).ifPresent(facts::add));
    }
    if (isGivenUp) {
      Fact silence =
          wasRetried
              ? Fact.of("Nobody sent it to " + names(nodes) + question.since(last.sent()) + ".")
              : Fact.notSentAgain(nodes, question);
      long patience = wasRetried ? last.sent() - first.getFirst().sent() : Long.MAX_VALUE;
      facts.add(crashLosses.afterCrashes(latest, patience, silence));
    }
  }

  /** Says how often the senders tried to reach each node, and when they stopped. */
  private String triesInVain(List<Attempts> all, List<String> nodes, Transmission last) {
    int each = all.getFirst().count();
    boolean isAlone = all.stream().allMatch(it -> it.last().src().equals(last.src()));
    boolean isEven = isAlone && all.stream().allMatch(it -> it.count() == each);
    return "%s to send value %s to %s, and %s%s"
        .formatted(
            !isEven ? "every try" : each == 2 ? "both tries" : "all " + each + " tries",
            question.value(),
            names(nodes),
            isAlone ? last.src() + " did not try again" : "nobody tried again",
            question.since(last.sent()));
  }

  /** Reports nodes to which no message with the value was sent, and where the value was stuck. */
  private void reportNotSent(List<String> untried, Set<String> reported) {
    if (!unread.isEmpty()) {
      say("No message is known to have carried it to " + names(untried) + question.byThen() + ".");
      return;
    }
    if (unseen) {
      noteCause("no message is known to have carried %2$s to %1$s%3$s", untried);
      String others =
          stores.isEmpty()
              ? "nodes also got values in ways that the workbench can't trace"
              : "nodes may also have shared values through " + String.join(" and ", stores);
      say(
          "No message %sis known to have carried it to %s%s. But %s, so it is unclear how far this value spread."
              .formatted(
                  stores.isEmpty() ? "" : "between nodes ",
                  names(untried),
                  question.byThen(),
                  others));
      return;
    }
    List<String> holders =
        outcome.scenario().nodeIds().stream().filter(dissemination::had).toList();
    suspects.addAll(holders);
    Optional<Transmission> withoutZero = dissemination.omittedZero().lastTo(untried);
    if (mayGuess && withoutZero.isPresent()) {
      reportOmittedZero(withoutZero.get());
      return;
    }
    noteCause("nobody sent %2$s to %1$s%3$s", untried);
    List<String> reached =
        holders.stream().filter(node -> !hasStopped(node, dissemination.hadAt(node))).toList();
    // Nodes that got the value after the deadline may still show it in a final read.
    List<String> afterwards =
        showingAtTheEnd.stream().filter(node -> !holders.contains(node)).toList();
    say(
        "Nobody sent it to %s%s: %sit got no further than %s."
            .formatted(
                names(untried),
                question.byThen(),
                afterwards.isEmpty() ? "" : "until then, ",
                names(reached)));
    if (!afterwards.isEmpty()) {
      say("It reached " + names(afterwards) + " only after that.");
    }
    List<Attempts> links = new ArrayList<>(dissemination.attemptsBesides(reported));
    List<String> path =
        untried.stream()
            .flatMap(node -> dissemination.pathTo(node).stream())
            .map(Transmission::link)
            .toList();
    links.sort(Comparator.comparing(link -> !path.contains(link.last().link()))); // stable
    List<Attempts> told = // a message that merely took its time elsewhere did not delay the value
        links.stream()
            .filter(link -> !isStale || link.allStopped() || path.contains(link.last().link()))
            .toList();
    told.stream()
        .limit(LINKS_REPORTED)
        .forEach(link -> facts.addAll(link.facts(question.byThen())));
    int more = told.size() - LINKS_REPORTED;
    if (more > 0) {
      say(
          "It was also sent over %s other %s, but did not arrive%s."
              .formatted(more, more == 1 ? "link" : "links", question.byThen()));
    }
    if (links.isEmpty() && reported.isEmpty() && holders.size() == 1) {
      say(holders.get(0) + " did not send it to any other node" + question.byThen() + ".");
    }
    if (isStale && links.isEmpty()) {
      untried.stream()
          .flatMap(node -> dissemination.pathTo(node).stream())
          .flatMap(hop -> dissemination.lostAgainst(hop).stream())
          .limit(LINKS_REPORTED)
          .forEach(lost -> facts.add(messages -> messages.lostToHolder(lost)));
    }
    holders.stream()
        .filter(holder -> isHeard(holder) && mayGuess)
        .flatMap(holder -> dissemination.silentLinks(holder).stream())
        .sorted(Comparator.comparing(last -> !path.contains(last.link()))) // stable
        .limit(LINKS_REPORTED)
        .forEach(last -> facts.add(messages -> messages.silence(last, question.byThen())));
    Set<String> senders =
        links.stream()
            .map(link -> link.last().src())
            .collect(Collectors.toCollection(LinkedHashSet::new));
    holders.stream().filter(node -> !senders.contains(node)).forEach(this::reportPauses);
  }

  /** Reports the last message that may have stood for the value 0, like any other last attempt. */
  private void reportOmittedZero(Transmission last) {
    say(OmittedZero.SENTENCE);
    facts.add(Fact.sent(last));
    if (last.lostBy().isPresent() && isHeard(last.src())) {
      crashLosses.since(last.src(), last.sent()).ifPresent(facts::add);
      Fact silence = Fact.notSentAgain(List.of(last.dest()), question);
      facts.add(crashLosses.afterCrashes(Map.of(last.src(), last.sent()), Long.MAX_VALUE, silence));
    }
  }

  /** Whether the workbench read what a node wrote until the end. */
  private boolean isHeard(String node) {
    return outcome.findings().stream()
        .noneMatch(it -> it.is(FindingKind.SILENCED) && it.node().equals(Optional.of(node)));
  }

  /** Whether a node had sent its last message by a time, although clients asked it afterwards. */
  private boolean hasStopped(String node, long by) {
    long last = journal.lastSent.getOrDefault(node, by);
    return last < by
        && !outcome.net().unread().containsKey(node)
        && calls.all().stream()
            .anyMatch(it -> it.node().equals(node) && it.begin().time() > last && !it.worked());
  }

  /** The records do not show whether the node was dead or blocked. */
  private void reportStopped(String node) {
    boolean cameTooLate =
        dissemination.pathTo(node).stream()
            .anyMatch(hop -> hop.dest().equals(node) && hasStopped(node, hop.arrived()));
    String stopped =
        cameTooLate ? " had stopped replying before the value arrived" : " stopped replying";
    String last = seconds(Math.max(0, journal.lastSent.get(node)));
    say(node + stopped + ": it sent nothing after " + last + ", despite requests from clients.");
  }

  /** Reports the pauses of a node that had the value. */
  private void reportPauses(String node) {
    outcome.injectedFaults().stream()
        .filter(fault -> fault.fault().paused().contains(node))
        .filter(pause -> pause.begin() < question.before())
        .filter(pause -> pause.end().orElse(Long.MAX_VALUE) > dissemination.hadAt(node))
        .filter(pause -> !crashes.endedPause(node, pause))
        .forEach(pause -> say(node + " was " + TransmissionText.outage(pause, node) + "."));
    crashLosses.since(node, dissemination.hadAt(node)).ifPresent(facts::add);
  }

  /** Names the nodes that are not reported one by one, if there are any. */
  private void sayOfRest(String format, Stream<String> nodes) {
    List<String> rest = nodes.toList();
    if (!rest.isEmpty()) {
      say(String.format(Locale.ROOT, format, names(rest), question.byThen()));
    }
  }

  private void say(String sentence) {
    facts.add(Fact.of(sentence));
  }
}
