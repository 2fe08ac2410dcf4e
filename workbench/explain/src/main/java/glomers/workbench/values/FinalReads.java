package glomers.workbench.values;

import glomers.workbench.history.Operation;
import glomers.workbench.history.ReadSnapshot;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What the nodes showed in the final reads of a test, which begin when recovery is over. Immutable.
 */
public final class FinalReads {
  private final Map<String, ClientCall> last =
      new LinkedHashMap<>(); // by node: a successful read, if there is one
  private final List<String> unread = new ArrayList<>();
  private final Outcome outcome;

  FinalReads(Outcome outcome, Calls calls) {
    this.outcome = outcome;
    Map<String, ClientCall> found = new LinkedHashMap<>();
    calls.all().stream()
        .skip(outcome.schedule().invocations().size())
        .filter(call -> !call.begin().isBroadcast()) // an exploration records no schedule
        .forEach(read ->
            found.merge(
                read.node(),
                read,
                (before, next) -> before.worked() && !next.worked() ? before : next));
    for (String node : outcome.scenario().nodeIds()) {
      if (found.containsKey(node)) {
        last.put(node, found.get(node));
      } else {
        unread.add(node);
      }
    }
  }

  /** The final reads of a test; a test that ended early has none. */
  public static FinalReads of(Outcome outcome) {
    return new FinalReads(outcome, new Calls(outcome.history(), outcome.failures()));
  }

  /** The nodes that were read, in order; a node without a client is not among them. */
  public List<String> nodes() {
    return List.copyOf(last.keySet());
  }

  /** The final read of each node that was read. */
  public List<ClientCall> calls() {
    return List.copyOf(last.values());
  }

  /** What a node showed in its successful final read; empty if none succeeded. */
  public Optional<ReadSnapshot> shown(String node) {
    return Optional.ofNullable(last.get(node))
        .filter(ClientCall::worked)
        .map(read -> read.end().orElseThrow().reading());
  }

  /**
   * Describes nodes whose final reads all failed in the same way, for a sentence whose subject is
   * these nodes.
   */
  public String failure(List<String> alike) {
    Optional<Operation> end = last.get(alike.get(0)).end();
    String reads = alike.size() == 1 ? "its final read" : "their final reads";
    boolean answered =
        end.isPresent() && !end.get().error().equals(Optional.of(Operation.NO_ANSWER));
    return answered
        ? "failed " + reads + (alike.size() == 1 ? " (it " : " (each ") + end.get().failure() + ")"
        : "did not answer " + reads;
  }

  /** Returns the run's {@link MissingValues}. */
  public List<Long> missing() {
    return MissingValues.of(outcome);
  }

  /** When the final reads began. There must be at least one. */
  long began() {
    return last.values().stream().mapToLong(read -> read.begin().time()).min().orElseThrow();
  }

  /** Whether every node was read, and showed the value. */
  boolean isEverywhere(long value) {
    return unread.isEmpty() && showing(value).size() == last.size();
  }

  List<String> showing(long value) {
    return nodes(read -> read.shows(value));
  }

  public List<String> lacking(long value) {
    return nodes(read -> read.lacks(value));
  }

  /** The nodes without a successful final read. */
  List<String> failed() {
    return nodes(read -> !read.worked());
  }

  /** The nodes without a client. */
  List<String> unread() {
    return unread;
  }

  private List<String> nodes(Predicate<ClientCall> which) {
    return last.entrySet().stream()
        .filter(entry -> which.test(entry.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }
}
