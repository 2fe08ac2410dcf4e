package glomers.workbench.values;

import glomers.workbench.history.Operation;
import glomers.workbench.history.Operation.Type;
import glomers.workbench.journal.MessageColumns;
import glomers.workbench.journal.Transmission;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import glomers.workbench.values.Possession.Holding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * How one value spread over the nodes, as far as the records show. Immutable.
 *
 * @param nodes the nodes of the cluster, in their order
 * @param held from when to when each node had the value; a node that never had it is absent
 * @param calls the broadcasts of the value, and of each node the first read with it and the last
 *     read without it, in the order in which they began
 * @param messages messages with the value, in the order in which they were sent
 * @param replies the replies to them if there are two nodes; they would clutter a larger picture
 * @param between the number of messages with the value that are left out because they were not
 *     delivered, and others on their link were not delivered before and after them
 * @param later the number of delivered messages with the value that are left out because too many
 *     came before them
 * @param limit the number of messages between nodes after which the journal was read no further;
 *     empty if it was read to its end
 * @param faults the faults that were injected in the run
 */
public record ValueSpread(
    long value,
    List<String> nodes,
    Map<String, List<Holding>> held,
    List<ClientCall> calls,
    List<Transmission> messages,
    List<Reply> replies,
    long between,
    long later,
    OptionalLong limit,
    List<InjectedFault> faults) {
  /** How many delivered messages are kept. */
  static final int MAX_DELIVERED = 1000;

  /**
   * Follows the value that shows most about a run: the first missing value, or else the most stale
   * value, or else the first value that was broadcast.
   *
   * @return empty if no value was broadcast
   */
  public static Optional<ValueSpread> ofMostTelling(Outcome outcome, TracedRun traced)
      throws IOException {
    Optional<Long> value = mostTelling(outcome);
    return value.isPresent() ? Optional.of(of(outcome, traced, value.get())) : Optional.empty();
  }

  /**
   * Follows a value through a whole run.
   *
   * @param journal the file of messages and their fates
   * @return empty if the run is too large to follow a value
   */
  public static Optional<ValueSpread> of(Outcome outcome, Path journal, long value)
      throws IOException {
    Optional<TracedRun> traced = TracedRun.of(outcome, journal, Long.MAX_VALUE);
    return traced.isPresent() ? Optional.of(of(outcome, traced.get(), value)) : Optional.empty();
  }

  private static ValueSpread of(Outcome outcome, TracedRun traced, long value) throws IOException {
    List<Transmission> delivered = new ArrayList<>();
    Map<String, Attempts> others = new LinkedHashMap<>(); // by link
    long later = 0;
    MessageColumns messages = traced.messages();
    messages.rewind();
    while (messages.next()) {
      if (messages.carries(value)) {
        Transmission message = messages.message();
        if (!message.isDelivered()) {
          others.computeIfAbsent(message.link(), link -> new Attempts(false)).add(message);
        } else if (delivered.size() < MAX_DELIVERED) {
          delivered.add(message);
        } else {
          later++;
        }
      }
    }
    return new ValueSpread(
        value,
        traced.nodes(),
        held(traced, value),
        calls(value, traced.nodes(), traced.calls()),
        Stream.concat(delivered.stream(), others.values().stream().flatMap(Attempts::firstAndLast))
            .sorted(Comparator.comparingLong(Transmission::sent).thenComparing(Transmission::id))
            .toList(),
        traced.nodes().size() == 2
            ? Reply.to(new LinkedHashSet<>(delivered), value, messages)
            : List.of(),
        others.values().stream().mapToLong(onLink -> Math.max(0, onLink.count() - 2)).sum(),
        later,
        messages.limit(),
        outcome.injectedFaults());
  }

  private static Map<String, List<Holding>> held(TracedRun traced, long value) {
    Map<String, List<Holding>> held = new LinkedHashMap<>();
    for (String node : traced.nodes()) {
      List<Holding> own = traced.held(node, value);
      if (!own.isEmpty()) {
        held.put(node, own);
      }
    }
    return held;
  }

  static Optional<Long> mostTelling(Outcome outcome) {
    return MissingValues.of(outcome).stream()
        .findFirst()
        .or(() -> mostStale(outcome))
        .or(() ->
            outcome.history().stream()
                .filter(operation -> operation.type() == Type.INVOKE)
                .filter(operation -> operation.byClient() && operation.isBroadcast())
                .map(Operation::broadcastValue)
                .findFirst());
  }

  private static Optional<Long> mostStale(Outcome outcome) {
    return outcome.workload().worstStale().stream().findFirst().map(stale -> stale.value());
  }

  /** The broadcasts of some values. */
  public static Stream<ClientCall> broadcasts(TracedRun run, Collection<Long> values) {
    return values.stream().flatMap(value -> run.calls().broadcastsOf(value).stream());
  }

  private static List<ClientCall> calls(long value, List<String> nodes, Calls calls) {
    List<ClientCall> some = new ArrayList<>(calls.broadcastsOf(value));
    long begun = some.stream().mapToLong(call -> call.begin().time()).min().orElse(0);
    for (String node : nodes) {
      List<ClientCall> reads = calls.readsOf(node);
      reads.stream().filter(read -> read.shows(value)).findFirst().ifPresent(some::add);
      reads.stream()
          .filter(read -> read.lacks(value) && read.begin().time() >= begun)
          .reduce((before, last) -> last)
          .ifPresent(some::add);
    }
    some.sort(Comparator.comparingLong(call -> call.begin().index()));
    return some;
  }
}
