package glomers.workbench.explain;

import static glomers.workbench.explain.TransmissionText.names;
import static glomers.workbench.explain.TransmissionText.seconds;

import glomers.workbench.finding.Phrases;
import glomers.workbench.journal.Transmission;
import glomers.workbench.network.Crashes;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.text.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains how nodes had a value, crashed, and came back without it. Not thread-safe. */
final class CrashLosses {
  private static final int MOST_LINES = 5;

  private static final int MOST_CHARS = 40;

  private final Question question;
  private final Calls calls;
  private final Dissemination dissemination;
  private final Crashes crashes;

  CrashLosses(Question question, Calls calls, Dissemination dissemination, Crashes crashes) {
    this.question = question;
    this.calls = calls;
    this.dissemination = dissemination;
    this.crashes = crashes;
  }

  /**
   * What the crashes took from some nodes, and who sent it to them again.
   *
   * @param nodes nodes from which a crash took the value
   * @param all all nodes of the cluster
   * @param unseen whether values also come in ways that the messages do not show
   */
  List<Fact> facts(List<String> nodes, List<String> all, boolean unseen) {
    Map<InjectedFault, List<String>> byCrash = new LinkedHashMap<>();
    nodes.stream()
        .sorted(Comparator.comparingLong(node -> dissemination.takenBy(node).orElseThrow().begin()))
        .forEach(
            node ->
                byCrash
                    .computeIfAbsent(
                        dissemination.takenBy(node).orElseThrow(), crash -> new ArrayList<>())
                    .add(node));
    List<Fact> facts = new ArrayList<>();
    byCrash.forEach(
        (crash, crashed) -> {
          lastTo(crashed)
              .filter(last -> isCutShort(last, crash))
              .map(Fact::sent)
              .forEach(facts::add);
          passedOn(crash, crashed, all).ifPresent(facts::add);
          facts.add(Fact.of(sentence(crash, crashed)));
          shown(crash, crashed).ifPresent(facts::add);
          crashed.stream().flatMap(node -> unsynced(crash, node).stream()).forEach(facts::add);
          List<String> others = all.stream().filter(node -> !crashed.contains(node)).toList();
          List<String> holders =
              others.stream().filter(node -> dissemination.holds(node, crash.begin())).toList();
          // A node that had it before a crash of its own may have it on its disk.
          boolean nobody =
              others.stream().allMatch(node -> dissemination.hadAt(node) > crash.begin());
          if (!unseen && !holders.isEmpty()) {
            facts.add(Fact.of(names(holders) + " had it then."));
          } else if (!unseen && nobody && !others.isEmpty()) {
            facts.add(Fact.of("No other node had it then."));
          }
          facts.addAll(sentAgain(crash, crashed, unseen || nobody));
        });
    return facts;
  }

  private boolean isAcknowledged() {
    return calls.broadcastsOf(question.value()).stream().anyMatch(ClientCall::worked);
  }

  /** The message with which a value that no client was promised left the nodes that lost it. */
  private Optional<Fact> passedOn(InjectedFault crash, List<String> nodes, List<String> all) {
    if (isAcknowledged()) {
      return Optional.empty();
    }
    return all.stream()
        .filter(other -> !nodes.contains(other))
        .flatMap(other -> dissemination.pathTo(other).stream())
        .filter(hop -> nodes.contains(hop.src()) && !nodes.contains(hop.dest()))
        .filter(hop -> hop.sent() <= crash.begin())
        .findFirst()
        .map(Fact::sent);
  }

  /** The read because of which a value counts, although no client got an acknowledgement. */
  private Optional<Fact> shown(InjectedFault crash, List<String> nodes) {
    if (isAcknowledged()) {
      return Optional.empty();
    }
    return calls.all().stream()
        .filter(read -> nodes.contains(read.node()) && read.begin().time() <= crash.begin())
        .filter(read -> read.shows(question.value()))
        .findFirst()
        .map(
            read ->
                Fact.of(
                    "%s had shown it in the read at %s, so it counts without an acknowledgement."
                        .formatted(read.node(), read.began())));
  }

  private static Optional<Fact> unsynced(InjectedFault crash, String node) {
    List<String> lines =
        crash.unsynced(node).stream().map(line -> Printable.text(line, MOST_CHARS)).toList();
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Fact.of(
                "%s had appended %s to its disk, without a sync."
                    .formatted(node, Phrases.some(lines, MOST_LINES))));
  }

  private static String sentence(InjectedFault crash, List<String> nodes) {
    // Only the first node of the fault was in a handler.
    String first = crash.fault().crashed().get(0);
    // A crash that waited for an output in vain came at the end of the fault.
    boolean inHandler =
        crash.fault().atOutput() > 0
            && crash.begin() < crash.end().orElse(Long.MAX_VALUE)
            && nodes.contains(first);
    String where = inHandler ? ", in the middle of a handler" : "";
    String whose = inHandler && nodes.size() > 1 ? " of " + first : "";
    return "%s crashed at %s%s%s (%s), and came back without it."
        .formatted(names(nodes), seconds(crash.begin()), where, whose, crash.name());
  }

  private Stream<Transmission> lastTo(List<String> nodes) {
    return nodes.stream().flatMap(node -> dissemination.lastTo(node).stream());
  }

  /** Whether a node got a message at the moment of a crash: first, since it was down afterwards. */
  private static boolean isCutShort(Transmission message, InjectedFault crash) {
    return message.isDelivered()
        && message.arrived() == crash.begin()
        && crash.begin() < crash.end().orElse(Long.MAX_VALUE);
  }

  private List<Fact> sentAgain(InjectedFault crash, List<String> nodes, boolean isPlain) {
    List<Transmission> again =
        lastTo(nodes)
            .filter(last -> last.sent() >= crash.begin() && !isCutShort(last, crash))
            .toList();
    return again.isEmpty()
        ? isPlain ? List.of() : List.of(Fact.notSentAgain(nodes, question))
        : again.stream().map(Fact::sent).toList();
  }

  /**
   * The crash of a node that had sent the value, or could have, and did not do it since; empty if
   * {@link #facts} has it.
   */
  Optional<Fact> since(String node, long time) {
    return dissemination.takenBy(node).isPresent()
        ? Optional.empty()
        : crashes
            .afterSending(node, time)
            .filter(crash -> crash.begin() < question.before())
            .map(
                crash ->
                    Fact.of(
                        "%s crashed at %s (%s), and has not sent it since."
                            .formatted(node, seconds(crash.begin()), crash.name())));
  }
}
