package glomers.workbench.values;

import glomers.workbench.journal.Journal;
import glomers.workbench.journal.MessageColumns;
import glomers.workbench.journal.Transmission;
import glomers.workbench.network.InjectedFault;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * How one value spread from node to node: the message that first brought it to each node, and the
 * messages that were sent to nodes that did not have it in time.
 */
final class Dissemination {
  /** Longer than between two heartbeats of most programs. */
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Question question;
  private final Possession possession;
  private final boolean mayHaveCopies;
  private final Map<String, Transmission> firstTo = new LinkedHashMap<>(); // by receiver
  private final Map<String, Map<String, Attempts>> attempts =
      new LinkedHashMap<>(); // by receiver and sender
  private final Map<String, Map<String, Attempts>> stopped =
      new LinkedHashMap<>(); // likewise, to nodes that got it in time

  private final Map<String, Transmission> lastTo = new LinkedHashMap<>(); // by receiver
  private final Map<String, Map<String, Transmission>> lastLost =
      new LinkedHashMap<>(); // by sender and receiver

  // By sender and receiver: the first lost message to a node that had the value.
  private final Map<List<String>, Transmission> lostToHolders = new LinkedHashMap<>();
  private final Set<String> usedLater = new LinkedHashSet<>(); // links, after the deadline
  private final Set<String> senders = new LinkedHashSet<>();
  private final OmittedZero omittedZero = new OmittedZero();

  private Dissemination(Question question, Possession possession, boolean mayHaveCopies) {
    this.question = question;
    this.possession = possession;
    this.mayHaveCopies = mayHaveCopies;
  }

  /**
   * Follows several values.
   *
   * @param mayHaveCopies whether the network duplicated messages
   */
  static List<Dissemination> of(
      Collection<Question> questions, TracedRun run, boolean mayHaveCopies) throws IOException {
    List<Dissemination> disseminations =
        questions.stream()
            .map(question -> new Dissemination(question, run.possession(), mayHaveCopies))
            .toList();
    MessageColumns messages = run.messages();
    messages.rewind();
    while (messages.next()) {
      Transmission message = messages.message();
      for (Dissemination own : disseminations) {
        own.noteLink(message);
        if (own.question.value() == 0 && message.sent() < own.question.before()) {
          own.noteZero(message, messages.values());
        }
        if (messages.carries(own.question.value())) {
          own.add(message);
        }
      }
    }
    return disseminations;
  }

  private void noteZero(Transmission message, long[] values) {
    if (hadAt(message.src()) <= message.sent()) {
      omittedZero.add(message, values);
    } else {
      omittedZero.addOfOther(message, values);
    }
  }

  OmittedZero omittedZero() {
    return omittedZero;
  }

  Question question() {
    return question;
  }

  /** Whether a node had the value in time. */
  boolean had(String node) {
    return hadAt(node) < question.before();
  }

  /** When a node first had the value. */
  long hadAt(String node) {
    return possession.had(node, question.value());
  }

  /** When the receiver of a delivered message could handle it. */
  long handledAt(Transmission message) {
    return possession.handling.of(message.dest(), message.arrived());
  }

  /** Whether a node had the value at a time. */
  boolean holds(String node, long time) {
    return possession.holds(node, question.value(), time);
  }

  /** The crash that took the value from a node that did not have it again in time. */
  Optional<InjectedFault> takenBy(String node) {
    return possession.takenBy(node, question.value(), question.before());
  }

  /** The last message with the value that was sent to a node in time. */
  Optional<Transmission> lastTo(String node) {
    return Optional.ofNullable(lastTo.get(node));
  }

  /**
   * The messages with the value, by sender, that were sent in time to a node that did not have the
   * value in time.
   */
  List<Attempts> attemptsTo(String node) {
    return List.copyOf(attempts.getOrDefault(node, Map.of()).values());
  }

  /** Whether the sender of these attempts made another one after the deadline. */
  boolean continued(Attempts earlier) {
    return usedLater.contains(earlier.last().link());
  }

  /** The last of the {@link #attemptsTo} a node, if faults stopped all of them. */
  Optional<Transmission> givenUp(String node) {
    List<Attempts> all = attemptsTo(node);
    return all.stream().allMatch(Attempts::allStopped)
        ? all.stream().map(Attempts::last).max(Comparator.comparingLong(Transmission::id))
        : Optional.empty();
  }

  /** The messages that were stopped on the link of a hop before its receiver had the value. */
  Optional<Attempts> stoppedBefore(Transmission hop) {
    // With the same id, a duplicate was stopped, and this one arrived.
    return Optional.ofNullable(stopped.getOrDefault(hop.dest(), Map.of()).get(hop.src()))
        .filter(attempts -> attempts.first().get(0).id() != hop.id());
  }

  /**
   * The last messages of a node to others that did not have the value in time, if they were lost
   * and did not carry it, and if the node was silent for long after them.
   */
  List<Transmission> silentLinks(String sender) {
    return lastLost.getOrDefault(sender, Map.of()).values().stream()
        .filter(last -> question.before() - last.sent() > SILENCE_NANOS && !had(last.dest()))
        .filter(last -> !attempts.getOrDefault(last.dest(), Map.of()).containsKey(sender))
        .toList();
  }

  /**
   * The first lost message in the opposite direction of a hop, while the hop's sender had the value
   * but had not sent it on that link. The sender may pass values on only when it is asked.
   */
  Optional<Transmission> lostAgainst(Transmission hop) {
    return Optional.ofNullable(lostToHolders.get(List.of(hop.dest(), hop.src())))
        .filter(lost -> lost.sent() < hop.sent() && stoppedBefore(hop).isEmpty());
  }

  /** Remembers the last message that was sent on its link in time, if it was lost. */
  private void noteLink(Transmission message) {
    if (message.sent() >= question.before()) {
      return;
    }
    if (message.lostBy().filter(by -> !by.equals(Journal.NO_RECEIPT)).isPresent()) {
      if (holds(message.dest(), message.sent())) {
        lostToHolders.putIfAbsent(List.of(message.src(), message.dest()), message);
      }
      lastLost
          .computeIfAbsent(message.src(), src -> new LinkedHashMap<>())
          .merge(message.dest(), message, (last, next) -> next.sent() > last.sent() ? next : last);
    } else if (lastLost.containsKey(message.src())) {
      lastLost
          .get(message.src())
          .computeIfPresent(
              message.dest(), (dest, last) -> message.sent() > last.sent() ? null : last);
    }
  }

  /**
   * As {@link #attemptsTo}, for all nodes except the given ones. The link that was used first comes
   * first.
   */
  List<Attempts> attemptsBesides(Set<String> nodes) {
    List<Attempts> others = new ArrayList<>();
    attempts.forEach((node, bySender) -> {
      if (!nodes.contains(node)) {
        others.addAll(bySender.values());
      }
    });
    others.sort(Comparator.comparingLong(some -> some.first().get(0).id()));
    return others;
  }

  /** The deliveries that brought the value to a node, from the node where a client broadcast it. */
  List<Transmission> pathTo(String node) {
    List<Transmission> path = new ArrayList<>();
    Set<String> visited = new LinkedHashSet<>();
    Optional<Transmission> hop = brought(node);
    while (hop.isPresent() && visited.add(hop.get().dest())) {
      path.add(0, hop.get());
      hop = brought(hop.get().src());
    }
    return path;
  }

  /** The message that first brought the value, unless a client broadcast it there before. */
  private Optional<Transmission> brought(String node) {
    return Optional.ofNullable(firstTo.get(node))
        .filter(first -> first.arrived() <= possession.received(node, question.value()));
  }

  private void add(Transmission transmission) {
    if (transmission.sent() < question.before()) {
      lastTo.merge(
          transmission.dest(),
          transmission,
          (last, next) -> next.sent() < last.sent() ? last : next);
    } else {
      usedLater.add(transmission.link());
    }
    senders.add(transmission.src());
    // Without latency, an echo reaches the origin at the instant at which the client's request did.
    if (transmission.isDelivered() && !senders.contains(transmission.dest())) {
      firstTo.putIfAbsent(transmission.dest(), transmission);
    }
    if (transmission.sent() < question.before() && !had(transmission.dest())) {
      add(transmission, attempts);
    } else if (transmission.lostBy().isPresent()
        && transmission.sent() < hadAt(transmission.dest())) {
      add(transmission, stopped);
    }
  }

  private void add(Transmission transmission, Map<String, Map<String, Attempts>> byLink) {
    byLink
        .computeIfAbsent(transmission.dest(), dest -> new LinkedHashMap<>())
        .computeIfAbsent(transmission.src(), src -> new Attempts(mayHaveCopies))
        .add(transmission);
  }
}
