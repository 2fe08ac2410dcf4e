package glomers.workbench.values;

import glomers.workbench.finding.Phrases;
import glomers.workbench.history.Operation;
import glomers.workbench.journal.Journal;
import glomers.workbench.journal.Transmission;
import glomers.workbench.network.Crashes;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.text.Series;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Makes the sentences about the messages of one explanation, and about the faults that stopped
 * them. The first sentence that names a fault describes it and gives its times. Not thread-safe.
 */
public final class TransmissionText {
  /** Further nodes and messages are counted, not named. */
  private static final int MOST_NAMED = 8;

  private final Map<String, InjectedFault> faults = new LinkedHashMap<>();
  private final Set<String> described = new LinkedHashSet<>();
  private final Crashes crashes;
  private final boolean citesMessages; // whether sentences give the numbers and types of messages

  TransmissionText(Collection<InjectedFault> faults, boolean citesMessages) {
    this.citesMessages = citesMessages;
    faults.forEach(injected -> this.faults.put(injected.name(), injected));
    crashes = new Crashes(List.copyOf(faults));
  }

  static String seconds(long nanos) {
    return Operation.seconds(nanos) + " s";
  }

  /** A list of nodes: {@code n0, n1 and 7 more}. */
  static String names(List<String> nodes) {
    return Phrases.some(nodes, MOST_NAMED);
  }

  /** The sentences of some facts. */
  List<String> sentences(List<Fact> facts) {
    return facts.stream().map(fact -> fact.sentence(this)).toList();
  }

  /** The sentence about a message and its fate. */
  String of(Transmission message) {
    String sent = sent(List.of(message), message, 1);
    if (message.lostBy().isPresent()) {
      return sent + ", but " + lost(message, 1) + ".";
    }
    if (!message.isDelivered()) {
      return sent + ", and it was still in flight when the test ended.";
    }
    return sent
        + ", and it was delivered at "
        + seconds(message.arrived())
        + slowed(message)
        + receiverOutage(message)
        + ".";
  }

  /** The sentence about a lost message from a node without the value to a node with it. */
  String lostToHolder(Transmission message) {
    String fate = lost(message, 1);
    return "While %s had the value, %s sent %1$s a message at %s%s, but %s."
        .formatted(
            message.dest(),
            message.src(),
            seconds(message.sent()),
            citation(List.of(message), message, 1),
            fate);
  }

  /** The sentence about a link on which nothing was sent since a message was lost. */
  String silence(Transmission last, String byThen) {
    return "One of %s's last messages to %s%s was sent %s%s, but %s."
        .formatted(
            last.src(),
            last.dest(),
            byThen,
            last.sent() < 0 ? "during start-up" : "at " + seconds(last.sent()),
            citation(List.of(last), last, 1),
            lost(last, 1));
  }

  /**
   * The sentence about messages that were all stopped.
   *
   * @param first the first few of them, in order, with each sender and each receiver
   * @param stoppers the names of what stopped them
   */
  String of(List<Transmission> first, Transmission last, int count, List<String> stoppers) {
    boolean areDown =
        first.stream().anyMatch(it -> !it.dest().equals(last.dest()))
            && crashes.faults().stream().anyMatch(it -> stoppers.contains(it.name()));
    String fate =
        stoppers.size() == 1
            ? (areDown ? "they were down (" + stoppers.getFirst() + ")" : lost(last, count))
            : Series.of(stoppers, "and") + " stopped " + all(count);
    return sent(first, last, count) + ", but " + fate + ".";
  }

  private String sent(List<Transmission> first, Transmission last, int count) {
    String begin = seconds(first.getFirst().sent());
    String end = seconds(last.sent());
    return "%s sent it to %s %s%s"
        .formatted(
            names(first.stream().map(Transmission::src).distinct().toList()),
            names(first.stream().map(Transmission::dest).distinct().toList()),
            begin.equals(end) ? "at " + begin : "between " + begin + " and " + end,
            citation(first, last, count));
  }

  /** Returns the messages' numbers and type in parentheses, or nothing if they are not cited. */
  private String citation(List<Transmission> first, Transmission last, int count) {
    if (!citesMessages) {
      return "";
    }
    List<Long> ids = first.stream().map(Transmission::id).limit(MOST_NAMED).toList();
    return " (%s %s%s%s)"
        .formatted(
            count == 1 ? "message" : "messages",
            Phrases.some(ids, MOST_NAMED),
            count > ids.size() ? " and " + (count - ids.size()) + " more" : "",
            last.type().isEmpty() ? "" : ", type " + last.type());
  }

  private static String all(int count) {
    return count == 1 ? "it" : count == 2 ? "both messages" : "all " + count + " messages";
  }

  /** The begin and end of a fault. */
  static String times(InjectedFault fault) {
    return times(fault, fault.end().orElse(Long.MAX_VALUE));
  }

  private static String times(InjectedFault fault, long end) {
    return "from "
        + seconds(fault.begin())
        + " to "
        + (end == Long.MAX_VALUE ? "the end" : seconds(end));
  }

  /** Describes a node's crash or pause, such as "down from 1.000 s to 2.000 s (crash 1)". */
  public static String outage(InjectedFault fault, String node) {
    return state(fault) + " " + times(fault, fault.endFor(node)) + " (" + fault.name() + ")";
  }

  private static String state(InjectedFault outage) {
    return outage.fault().kind().crashes() ? "down" : "paused";
  }

  /** Says what stopped some messages, of which this one is the last. */
  private String lost(Transmission message, int count) {
    String name = message.lostBy().orElseThrow();
    String what = all(count);
    if (name.equals(Journal.UNREAD_INPUT)) {
      return "it was dropped at %2$s because %1$s's STDIN was full or closed"
          .formatted(message.dest(), seconds(message.arrived()));
    }
    if (name.equals(Journal.NO_RECEIPT)) {
      return count == 1 ? "it did not arrive" : "none of the " + count + " messages arrived";
    }
    if (name.equals(Journal.UNREAD_OUTPUT)) {
      return "the workbench had stopped reading " + message.src() + "'s output";
    }
    Optional<InjectedFault> by = Optional.ofNullable(faults.get(name));
    if (by.isEmpty()) {
      return (count == 1 ? "the message was" : what + " were") + " lost (" + name + ")";
    }
    if (by.get().fault().nodes().contains(message.dest())) {
      return message.dest()
          + " was "
          + (described.add(name) ? outage(by.get(), message.dest()) : state(by.get()));
    }
    String about = by.get().detail() + ", " + times(by.get());
    if (by.get().fault().kind().target() != FaultKind.Target.LINKS) {
      return "the network lost %s (%s)"
          .formatted(what, described.add(name) ? name + ": " + about : name);
    }
    boolean wasInFlight = message.sent() < by.get().begin();
    String did = name + " stopped " + what + (wasInFlight ? " in flight" : "");
    return described.add(name) ? did + " (" + about + ")" : did;
  }

  private String slowed(Transmission message) {
    return faults.values().stream()
        .filter(slow ->
            slow.fault().kind().target() == FaultKind.Target.ALL && isIn(slow, message.sent()))
        .map(slow -> ", delayed by a slow network (" + slow.name() + ", " + times(slow) + ")")
        .findFirst()
        .orElse("");
  }

  /** Says that the receiver was paused or down. Maelstrom keeps messages until a node restarts. */
  private String receiverOutage(Transmission message) {
    String node = message.dest();
    for (InjectedFault fault : faults.values()) {
      if (fault.fault().paused().contains(node)
          && isIn(fault, message.arrived())
          && !crashes.endedPause(node, fault)) {
        return ", while " + node + " was paused (" + times(fault) + ")";
      }
      if (fault.fault().crashed().contains(node)
          && fault.begin() < message.arrived()
          && message.sent() < fault.endFor(node)) {
        return ", but " + node + " was " + outage(fault, node);
      }
    }
    return "";
  }

  private static boolean isIn(InjectedFault fault, long time) {
    return fault.begin() <= time && time < fault.end().orElse(Long.MAX_VALUE);
  }
}
