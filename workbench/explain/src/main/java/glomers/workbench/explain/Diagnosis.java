package glomers.workbench.explain;

import static glomers.workbench.explain.TransmissionText.names;
import static glomers.workbench.explain.TransmissionText.seconds;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.journal.MessageColumns;
import glomers.workbench.journal.Transmission;
import glomers.workbench.network.Crashes;
import glomers.workbench.run.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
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
  /** Maximum number of messages to one node that are reported one by one. */
  private static final int MESSAGES_REPORTED = Attempts.FIRST;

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

  /** Why these nodes did not have the value. */
  List<Fact> whyMissing(List<String> lacking) {
    List<String> crashed =
        Stream.concat(lacking.stream(), outcome.net().unread().keySet().stream())
            .distinct()
            .filter(node -> dissemination.takenBy(node).isPresent())
            .toList();
    facts.addAll(crashLosses.facts(crashed, outcome.scenario().nodeIds(), unseen));
    List<String> holders =
        lacking.stream()
            .filter(node -> dissemination.had(node) && !crashed.contains(node))
            .toList();
    holders.stream().limit(NODES_REPORTED).forEach(this::reportHolder);
    sayOfRest("%s also got it%s, but did not show it.", holders.stream().skip(NODES_REPORTED));
    List<String> tried =
        lacking.stream().filter(node -> !dissemination.attemptsTo(node).isEmpty()).toList();
    List<List<String>> alike = AlikeLosses.groups(tried, dissemination);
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
    SuspectedExceptions.among(outcome.exceptions(), suspects, question).forEach(this::say);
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
    suspects.add(node);
    Optional<Transmission> first =
        dissemination.pathTo(node).stream().filter(hop -> hop.dest().equals(node)).findFirst();
    long handled = first.map(dissemination::handledAt).orElse(Possession.NEVER);
    facts.addAll(new Holder(node, question, calls, first, handled, journal).facts());
  }

  /**
   * Reports the messages with the value that were sent to a node, or to {@linkplain AlikeLosses
   * alike nodes}. None of them arrived in time.
   */
  private void reportAttempts(List<String> nodes) {
    List<Attempts> all =
        nodes.stream().flatMap(node -> dissemination.attemptsTo(node).stream()).toList();
    if (all.stream().allMatch(Attempts::allStopped)) {
      all.forEach(attempts -> suspects.add(attempts.last().src()));
    }
    List<Transmission> first =
        all.stream()
            .flatMap(some -> some.first().stream())
            .sorted(Comparator.comparingLong(Transmission::id))
            .limit(Math.max(MESSAGES_REPORTED, nodes.size()))
            .toList();
    if (nodes.size() > 1) {
      facts.add(messages -> messages.of(first));
    } else {
      first.forEach(message -> facts.add(Fact.sent(message)));
    }
    int more = all.stream().mapToInt(Attempts::count).sum() - first.size();
    if (more > 0) {
      Transmission last =
          all.stream()
              .map(Attempts::last)
              .max(Comparator.comparingLong(Transmission::id))
              .orElseThrow();
      String until = question.isLate() ? "" : question.byThen();
      facts.add(
          more == 1
              ? Fact.sent(last)
              : messages ->
                  "There were %s more attempts%s. In the last one, %s"
                      .formatted(more, until, messages.of(last)));
    }
    if (all.stream().allMatch(Attempts::allStopped) && !unseen) {
      boolean continued = isStale && all.stream().anyMatch(dissemination::continued);
      if (!continued && all.stream().allMatch(attempts -> isHeard(attempts.last().src()))) {
        facts.add(Fact.notSentAgain(nodes, question));
      }
      all.stream()
          .map(Attempts::last)
          .limit(nodes.size() > 1 ? 1 : all.size()) // alike messages have one sender
          .flatMap(last -> crashLosses.since(last.src(), last.sent()).stream())
          .forEach(facts::add);
    }
  }

  /** Reports nodes to which no message with the value was sent, and where the value was stuck. */
  private void reportNotSent(List<String> untried, Set<String> reported) {
    if (!unread.isEmpty()) {
      say("No message is known to have carried it to " + names(untried) + question.byThen() + ".");
      return;
    }
    if (unseen) {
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
    links.stream()
        .limit(LINKS_REPORTED)
        .forEach(link -> facts.addAll(link.facts(question.byThen())));
    int more = links.size() - LINKS_REPORTED;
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
      facts.add(Fact.notSentAgain(List.of(last.dest()), question));
      crashLosses.since(last.src(), last.sent()).ifPresent(facts::add);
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
