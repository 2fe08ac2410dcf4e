package glomers.workbench.run;

import glomers.workbench.history.Operation;
import glomers.workbench.history.ReadSnapshot;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the values that some node lacks at the end of a run. */
public final class MissingValues {
  private MissingValues() {}

  /**
   * Returns the lost values, followed by the other broadcast values that only some final reads
   * showed. Jepsen's checker calls those stable if the read that began last shows them.
   */
  public static List<Long> of(Outcome outcome) {
    Collection<ReadSnapshot> reads = finalReads(outcome);
    Stream<Long> notEverywhere =
        outcome.history().stream()
            .filter(it -> it.byClient() && it.type() == Operation.Type.INVOKE && it.isBroadcast())
            .map(Operation::broadcastValue)
            .filter(value -> reads.stream().anyMatch(read -> read.contains(value)))
            .filter(value -> !reads.stream().allMatch(read -> read.contains(value)))
            .sorted();
    return Stream.concat(outcome.workload().lost().stream(), notEverywhere).distinct().toList();
  }

  /** Returns the successful final read that began last, for each node that has one. */
  private static Collection<ReadSnapshot> finalReads(Outcome outcome) {
    Map<Integer, Integer> pending = new LinkedHashMap<>(); // process to its invocation's number
    TreeMap<Integer, Operation> reads = new TreeMap<>(); // by that number
    int invocations = 0;
    for (Operation it : outcome.history().stream().filter(Operation::byClient).toList()) {
      if (it.type() == Operation.Type.INVOKE) {
        pending.put(it.process(), invocations++);
      } else if (it.type() == Operation.Type.OK
          && !it.isBroadcast()
          && pending.containsKey(it.process())) {
        reads.put(pending.remove(it.process()), it);
      }
    }
    Map<String, ReadSnapshot> byNode = new LinkedHashMap<>();
    for (Operation read : reads.tailMap(outcome.schedule().invocations().size()).values()) {
      byNode.put(outcome.scenario().nodeOf(read.process()), read.reading());
    }
    return byNode.values();
  }
}
