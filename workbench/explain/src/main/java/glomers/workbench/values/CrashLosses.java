package glomers.workbench.values;

import static glomers.workbench.values.TransmissionText.names;
import static glomers.workbench.values.TransmissionText.seconds;

import glomers.workbench.finding.Phrases;
import glomers.workbench.journal.Transmission;
import glomers.workbench.network.Crashes;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.text.Printable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains how nodes lost a value by crashing and restarting without it. Not thread-safe. */
record CrashLosses(Question question, Calls calls, Dissemination dissemination, Crashes crashes) {
  private static final int MAX_LINES = 5;

  private static final int MAX_CHARS = 40;

  /**
   * Describes the crashes that erased the value, and whether the value was resent afterwards.
   *
   * @param nodes the nodes that lost the value in a crash
   * @param mayArriveUnseen whether the value may spread in ways that the messages do not reveal
   */
  List<Fact> facts(List<String> nodes, List<String> allNodes, boolean mayArriveUnseen) {
    Map<InjectedFault, List<String>> byCrash = new LinkedHashMap<>();
    nodes.stream()
        .sorted(Comparator.comparingLong(node -> dissemination.takenBy(node).orElseThrow().begin()))
        .forEach(node ->
            byCrash
                .computeIfAbsent(
                    dissemination.takenBy(node).orElseThrow(), crash -> new ArrayList<>())
                .add(node));
    List<Fact> facts = new ArrayList<>();
    byCrash.forEach((crash, crashed) -> {
      lastTo(crashed)
          .filter(last -> arrivedAtCrash(last, crash))
          .map(Fact::sent)
          .forEach(facts::add);
      passedOn(crash, crashed, allNodes).ifPresent(facts::add);
      // A crash comes after what its handler sent at the same instant.
      facts.add(new Fact.Timed(crash.begin() + 1, Fact.of(describeCrash(crash, crashed))));
      shownBeforeCrash(crash, crashed).ifPresent(facts::add);
      crashed.stream().flatMap(node -> unsynced(crash, node).stream()).forEach(facts::add);
      List<String> others = allNodes.stream().filter(node -> !crashed.contains(node)).toList();
      List<String> holders =
          others.stream().filter(node -> dissemination.holds(node, crash.begin())).toList();
      // A node that crashed earlier may still have the value on disk, so past holders count.
      boolean noOtherHadIt =
          others.stream().allMatch(node -> dissemination.hadAt(node) > crash.begin());
      if (!mayArriveUnseen && !holders.isEmpty()) {
        facts.add(Fact.of(names(holders) + " had the value at the time of the crash."));
      } else if (!mayArriveUnseen && noOtherHadIt && !others.isEmpty()) {
        facts.add(Fact.of("No other node had the value at the time of the crash."));
      }
      facts.addAll(sentAgain(crash, crashed, mayArriveUnseen || noOtherHadIt));
    });
    return facts;
  }

  private boolean isAcknowledged() {
    return calls.broadcastsOf(question.value()).stream().anyMatch(ClientCall::worked);
  }

  /** Describes how a node forwarded the value before crashing. Empty for an acknowledged value. */
  private Optional<Fact> passedOn(InjectedFault crash, List<String> nodes, List<String> allNodes) {
    if (isAcknowledged()) {
      return Optional.empty();
    }
    return allNodes.stream()
        .filter(other -> !nodes.contains(other))
        .flatMap(other -> dissemination.pathTo(other).stream())
        .filter(hop -> nodes.contains(hop.src()) && !nodes.contains(hop.dest()))
        .filter(hop -> hop.sent() <= crash.begin())
        .findFirst()
        .map(Fact::sent);
  }

  /** Explains why an unacknowledged value counts as lost: a read returned it before the crash. */
  private Optional<Fact> shownBeforeCrash(InjectedFault crash, List<String> nodes) {
    if (isAcknowledged()) {
      return Optional.empty();
    }
    return calls.all().stream()
        .filter(read -> nodes.contains(read.node()) && read.begin().time() <= crash.begin())
        .filter(read -> read.shows(question.value()))
        .findFirst()
        .map(read ->
            Fact.of(
                "%s had shown it in the read at %s. Once a client has seen a value, the nodes must keep it, even if they never acknowledged it."
                    .formatted(read.node(), read.began())));
  }

  private static Optional<Fact> unsynced(InjectedFault crash, String node) {
    List<String> lines =
        crash.unsynced(node).stream().map(line -> Printable.text(line, MAX_CHARS)).toList();
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Fact.of(
                "%s had appended data to its disk without syncing: %s."
                    .formatted(node, Phrases.some(lines, MAX_LINES))));
  }

  private static String describeCrash(InjectedFault crash, List<String> nodes) {
    // Of the nodes that crash together, only the first can trigger the crash from a handler.
    String first = crash.fault().crashed().get(0);
    // A crash that waits for a handler happens at the fault's end if no handler triggers it. So
    // only a crash before that time can have interrupted a handler.
    boolean inHandler =
        crash.fault().atOutput() > 0
            && crash.begin() < crash.end().orElse(Long.MAX_VALUE)
            && nodes.contains(first);
    String where = inHandler ? ", in the middle of a handler" : "";
    String whose = inHandler && nodes.size() > 1 ? " on " + first : "";
    return "%s crashed at %s%s%s (%s), and restarted without the value."
        .formatted(names(nodes), seconds(crash.begin()), where, whose, crash.name());
  }

  private Stream<Transmission> lastTo(List<String> nodes) {
    return nodes.stream().flatMap(node -> dissemination.lastTo(node).stream());
  }

  /**
   * Whether a message was delivered just before a crash, with the same timestamp. The order is
   * certain, because a crashed node receives nothing.
   */
  private static boolean arrivedAtCrash(Transmission message, InjectedFault crash) {
    return message.isDelivered()
        && message.arrived() == crash.begin()
        && crash.begin() < crash.end().orElse(Long.MAX_VALUE);
  }

  private List<Fact> sentAgain(InjectedFault crash, List<String> nodes, boolean omitIfNone) {
    List<Transmission> again =
        lastTo(nodes)
            .filter(last -> last.sent() >= crash.begin() && !arrivedAtCrash(last, crash))
            .toList();
    return again.isEmpty()
        ? omitIfNone ? List.of() : List.of(Fact.notSentAgain(nodes, question))
        : again.stream().map(Fact::sent).toList();
  }

  /**
   * Describes a crash that may explain why the node stopped sending the value. Returns empty if a
   * crash erased the value from the node, because {@link #facts} reports that case.
   *
   * @param time the time from which to search for a crash
   */
  Optional<Fact> since(String node, long time) {
    return dissemination.takenBy(node).isPresent()
        ? Optional.empty()
        : crashes
            .afterSending(node, time)
            .filter(crash -> crash.begin() < question.before())
            .map(crash ->
                new Fact.Timed(
                    crash.begin(),
                    Fact.of(
                        "%s crashed at %s (%s)."
                            .formatted(node, seconds(crash.begin()), crash.name()))));
  }

  /**
   * Places a fact about the senders' silence behind the crashes that may explain it. A message may
   * be recorded after the crash of its sender.
   *
   * @param lastSent the time of each sender's last message
   * @param patience how long after the last message another try may still have been due
   */
  Fact afterCrashes(Map<String, Long> lastSent, long patience, Fact silence) {
    long last = Collections.max(lastSent.values());
    // The facts of a crash are placed up to a nanosecond after its time, so this one needs two.
    return lastSent.entrySet().stream()
        .flatMap(it ->
            dissemination
                .takenBy(it.getKey())
                .or(() -> crashes.afterSending(it.getKey(), it.getValue()))
                .stream())
        .map(InjectedFault::begin)
        .max(Long::compare)
        .<Fact>map(time ->
            new Fact.Timed(time - last > patience ? last : Math.max(time + 2, last), silence))
        .orElse(silence);
  }
}
