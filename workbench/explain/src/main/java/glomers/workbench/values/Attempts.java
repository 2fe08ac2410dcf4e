package glomers.workbench.values;

import glomers.workbench.journal.Journal;
import glomers.workbench.journal.Transmission;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The messages with which one node tried to send a value to another: the first few, the last, and
 * how many each fault stopped. Duplicates of a message count as one. Not thread-safe.
 */
final class Attempts {
  /** Number of messages that are kept, besides the last. */
  static final int FIRST = 3;

  private static final Comparator<Transmission> IN_ORDER =
      Comparator.comparingLong(Transmission::id);

  private final boolean mayHaveCopies;
  private final List<Transmission> first =
      new ArrayList<>(); // in the order in which they were sent
  private final Map<Long, Transmission> byId =
      new LinkedHashMap<>(); // only if there may be duplicates
  private final Map<String, Integer> stoppedBy = new TreeMap<>();
  private Optional<Transmission> last = Optional.empty();
  private int count;

  /**
   * @param mayHaveCopies whether the network duplicated messages
   */
  Attempts(boolean mayHaveCopies) {
    this.mayHaveCopies = mayHaveCopies;
  }

  void add(Transmission transmission) {
    if (mayHaveCopies) {
      Optional<Transmission> copy = Optional.ofNullable(byId.get(transmission.id()));
      if (copy.isPresent() && !transmission.isDelivered()) {
        return;
      }
      copy.ifPresent(this::forget); // the duplicate that arrived counts
      byId.put(transmission.id(), transmission);
    }
    count++;
    transmission.lostBy().ifPresent(name -> stoppedBy.merge(name, 1, Integer::sum));
    last =
        last.filter(before -> IN_ORDER.compare(before, transmission) > 0)
            .or(() -> Optional.of(transmission));
    if (first.size() < FIRST || IN_ORDER.compare(transmission, first.get(FIRST - 1)) < 0) {
      first.add(transmission);
      first.sort(IN_ORDER);
      if (first.size() > FIRST) {
        first.remove(FIRST);
      }
    }
  }

  private void forget(Transmission copy) {
    count--;
    copy.lostBy()
        .ifPresent(
            name -> stoppedBy.computeIfPresent(name, (n, times) -> times == 1 ? null : times - 1));
    first.remove(copy);
  }

  List<Transmission> first() {
    return first;
  }

  Transmission last() {
    return last.orElseThrow();
  }

  /** The first message and the last one; a single one if there are no more. */
  Stream<Transmission> firstAndLast() {
    return Stream.of(first.get(0), last()).limit(count);
  }

  int count() {
    return count;
  }

  /** The first message, and the others together. */
  List<Fact> facts(String byThen) {
    int more = count - 1;
    if (more == 0) {
      return List.of(Fact.sent(first.get(0)));
    }
    if (more == 1) {
      return List.of(Fact.sent(first.get(0)), Fact.sent(last()));
    }
    Map<String, Integer> stopped = new LinkedHashMap<>(stoppedBy);
    first.get(0).lostBy().ifPresent(name -> stopped.merge(name, -1, Integer::sum));
    Stream.of(Journal.NO_RECEIPT, Journal.UNREAD_INPUT, Journal.UNREAD_OUTPUT)
        .forEach(stopped::remove);
    stopped.values().removeIf(times -> times == 0);
    return List.of(Fact.sent(first.get(0)), again(more, stopped, byThen));
  }

  private Fact again(int more, Map<String, Integer> stopped, String byThen) {
    List<String> parts = new ArrayList<>();
    stopped.forEach((name, times) ->
        parts.add(name + " stopped " + (times == more ? "them all" : times + " of them")));
    int rest = more - stopped.values().stream().mapToInt(Integer::intValue).sum();
    if (rest > 0) {
      String deadline = byThen.isEmpty() ? " by the end" : byThen;
      parts.add((rest == more ? "none had" : rest + " had not") + " arrived" + deadline);
    }
    return Fact.of(
        "%s sent it to %s another %s times (most recently at %s), but %s."
            .formatted(
                last().src(),
                last().dest(),
                more,
                TransmissionText.seconds(last().sent()),
                String.join(" and ", parts)));
  }

  /** Returns the names of the faults, or of other reasons, that stopped messages. */
  Set<String> stoppers() {
    return stoppedBy.keySet();
  }

  boolean allStopped() {
    return stoppedBy.values().stream().mapToInt(Integer::intValue).sum() == count;
  }
}
