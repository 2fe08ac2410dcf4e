package glomers.workbench.game;

import glomers.workbench.finding.SourceLocation;
import glomers.workbench.game.Position.Detail;
import glomers.workbench.game.Position.Mark;
import glomers.workbench.game.Position.Row.Kind;
import glomers.workbench.game.Timeline.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Chooses a value and a node that won a game, and the events that concern both. */
final class KeyEvents {
  private static final int MAX_DETAILS = 6;

  /** Limits the losses and the further tries that get a row. A {@link Cause} counts them all. */
  private static final int MAX_TRIES = 5;

  final String value;
  final String node;
  private final boolean isRepeated;
  private final List<Event> events;
  private final List<Judge.Breach> breaches;
  private final Optional<Event> give;

  /** Chooses a breach, if possible one in which no crash has erased the value. */
  KeyEvents(Game game) {
    events = game.table.timeline.events();
    breaches = game.breaches();
    Judge.Breach breach =
        breaches.stream()
            .filter(it ->
                it.isRepeated()
                    || !game.crashes.contains(it.node())
                    || !everHolds(it.node(), it.value()))
            .findFirst()
            .orElse(breaches.getFirst());
    value = breach.value();
    node = breach.node();
    isRepeated = breach.isRepeated();
    give =
        first(it -> it.kind == Kind.GIVE && it.carried.contains(value))
            .or(() -> first(it -> it.kind == Kind.GIVE));
  }

  /** Returns the numbers of the events, the most important first. */
  List<Integer> byImportance() {
    Predicate<Event> arrives =
        it -> it.kind == Kind.ARRIVAL && it.carried.contains(value) && isOn(it, node);
    Optional<Event> again = first(arrives.and(it -> it.marks.contains(Mark.ADDS_AGAIN)));
    Optional<Event> arrival =
        first(arrives.and(it -> it.gains.contains(value))).or(() -> first(arrives));
    Optional<Event> sent = last(it -> it.sentValues.contains(List.of(value, node)));
    Optional<Event> attempt = sent.or(() -> give);
    List<Optional<Event>> chosen = new ArrayList<>(List.of(give, arrival));
    List<Event> crashes =
        events.stream()
            .filter(it ->
                it.kind == Kind.CRASH && (isOn(it, node) || everHolds(it.nodes.getFirst(), value)))
            .toList();
    crashes.forEach(it -> chosen.add(Optional.of(it)));
    Predicate<Event> changes =
        it -> isOn(it, node) && it.details.stream().anyMatch(this::isChangeOfValue);
    chosen.add(isRepeated ? first(changes) : last(changes));
    // A message without any value may have announced this one, or asked for it.
    Stream.of(value, "")
        .flatMap(lost -> events.stream().filter(it -> it.kind != Kind.TIMER && loses(it, lost)))
        .limit(MAX_TRIES)
        .forEach(it -> chosen.add(Optional.of(it)));
    if (isRepeated) {
      chosen.addAll(List.of(again, again.flatMap(this::causeOf), arrival.flatMap(this::causeOf)));
    } else {
      chosen.add(first(it -> it.marks.contains(Mark.DISCARDS) && isOn(it, node)));
      chosen.add(
          first(it ->
              it.marks.contains(Mark.SETTLES)
                  && it.peer.equals(node)
                  && it.carried.contains(value)));
      chosen.add(attempt);
      // Without a sender that is still alive, a peer may have failed to relay the value.
      boolean needsRelay = sent.isEmpty() || !crashes.isEmpty();
      chosen.add(first(it -> needsRelay && it.kind == Kind.ARRIVAL && it.gains.contains(value)));
      attempt.ifPresent(it -> chosen.addAll(chancesAfter(it)));
      chosen.add(
          attempt.flatMap(from ->
              last(it ->
                  it.matters && isOn(it, node) && isOn(from, it.peer) && it.number > from.number)));
    }
    // Another value can take this one's place, in a message or in a field.
    Predicate<Event> isOnOrigin = it -> give.stream().anyMatch(own -> own.nodes.equals(it.nodes));
    Stream<Event> rest =
        events.stream()
            .filter(it ->
                it.kind == Kind.GIVE
                    ? isOn(it, node) || isOnOrigin.test(it)
                    : it.sentValues.contains(List.of(value, node)))
            .limit(MAX_TRIES);
    return Stream.concat(chosen.stream().flatMap(Optional::stream), rest)
        .map(it -> it.number)
        .distinct()
        .toList();
  }

  /** Returns the events in which the sender of the last attempt could have sent the value again. */
  private List<Optional<Event>> chancesAfter(Event attempt) {
    Predicate<Event> later = it -> it.number > attempt.number && it.nodes.equals(attempt.nodes);
    Predicate<Event> anyTimer =
        it -> it.kind == Kind.TIMER && it.peer.isEmpty() && it.nodes.equals(attempt.nodes);
    Predicate<Event> timer = later.and(anyTimer);
    Predicate<Event> ownTimer = timer.and(it -> it.origin == attempt.number);
    Predicate<Event> arrival = later.and(it -> it.kind == Kind.ARRIVAL);
    Predicate<Event> sheds =
        it ->
            it.marks.contains(Mark.DISCARDS)
                || (it.marks.contains(Mark.SETTLES) && it.carried.contains(value));
    return List.of(
        first(arrival.and(sheds)).or(() -> first(arrival.and(it -> it.matters))),
        first(ownTimer.and(it -> it.marks.contains(Mark.STOP)))
            .or(() -> first(ownTimer))
            .or(() -> first(timer))
            .or(() -> last(anyTimer)), // it may have stopped for good before the attempt
        first(
            later.and(it ->
                it.kind == Kind.TIMER
                    && !it.peer.isEmpty()
                    && (it.peer.equals(node) || isOn(it, node)))),
        last(arrival.and(it -> it.peer.equals(node))));
  }

  /** Returns an event's details without repeats. If there are many, the earliest conditions go. */
  List<Detail> details(Event event) {
    if (event.origin >= 0 && event.details.isEmpty() && !event.matters) {
      return List.of(
          new Detail(Detail.Kind.STOP, "changes no field, and sends nothing", event.line));
    }
    List<Detail> details = new ArrayList<>(event.details.stream().distinct().toList());
    List<SourceLocation> acting =
        details.stream()
            .filter(it -> it.kind() == Detail.Kind.CHANGE || it.kind() == Detail.Kind.EXCEPTION)
            .map(Detail::line)
            .toList();
    if (event.kind == Kind.CRASH) {
      // A restart sets every field anew. Only the value matters, and how the disk is read.
      List<Detail> start = details.stream().takeWhile(it -> it.kind() != Detail.Kind.DISK).toList();
      details.removeIf(it -> it.kind() == Detail.Kind.CHANGE && !isChangeOfValue(it));
      details.removeIf(it -> it.kind() == Detail.Kind.CONDITION && start.contains(it));
    }
    // If a line changes a field or throws, that already shows the outcome of its condition.
    details.removeIf(it -> it.kind() == Detail.Kind.CONDITION && acting.contains(it.line()));
    for (Detail.Kind minor : List.of(Detail.Kind.LOG, Detail.Kind.CONDITION, Detail.Kind.CHANGE)) {
      int excess = Math.max(0, details.size() - MAX_DETAILS);
      details.removeAll(
          details.stream()
              .filter(it -> it.kind() == minor && !isChangeOfValue(it))
              .limit(excess)
              .toList());
    }
    return details.subList(0, Math.min(details.size(), MAX_DETAILS));
  }

  private boolean isChangeOfValue(Detail detail) {
    return detail.kind() == Detail.Kind.CHANGE && detail.text().contains(value);
  }

  private Optional<Event> causeOf(Event event) {
    return first(it -> it.number == event.origin);
  }

  private boolean everHolds(String name, String held) {
    return first(it -> isOn(it, name) && it.gains.contains(held)).isPresent();
  }

  /** Whether an event loses something for a node that breaks the promise for the value. */
  private boolean loses(Event event, String lost) {
    return breaches.stream()
        .anyMatch(
            it -> it.value().equals(value) && event.lostValues.contains(List.of(lost, it.node())));
  }

  private static boolean isOn(Event event, String name) {
    return event.nodes.equals(List.of(name));
  }

  private Optional<Event> first(Predicate<Event> test) {
    return events.stream().filter(test).findFirst();
  }

  private Optional<Event> last(Predicate<Event> test) {
    return events.reversed().stream().filter(test).findFirst();
  }
}
