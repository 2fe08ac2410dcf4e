package glomers.workbench.values;

import glomers.workbench.history.Failures;
import glomers.workbench.history.Operation;
import glomers.workbench.history.ReadSnapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All operations of a test, in the order of their invocations. Immutable. */
final class Calls {
  private final List<ClientCall> all;
  private final Failures failures;
  private final Map<String, List<ClientCall>> reads = new LinkedHashMap<>(); // by node
  private final Map<Long, List<ClientCall>> broadcasts = new LinkedHashMap<>(); // by value

  Calls(Collection<Operation> history, Failures failures) {
    this.all = ClientCall.in(history, failures.nodeOf());
    this.failures = failures;
    for (ClientCall call : all) {
      if (call.begin().isBroadcast()) {
        broadcasts.computeIfAbsent(call.begin().broadcastValue(), v -> new ArrayList<>()).add(call);
      } else {
        reads.computeIfAbsent(call.node(), node -> new ArrayList<>()).add(call);
      }
    }
  }

  List<ClientCall> all() {
    return all;
  }

  /** How a broadcast ended, worded to follow "and" or "but". */
  String answer(ClientCall call) {
    String when = " at " + TransmissionText.seconds(call.end().orElse(call.begin()).time());
    return call.worked()
        ? "acknowledged it" + (when.equals(" at " + call.began()) ? "" : when)
        : call.end().map(end -> failures.of(call.begin(), end)).orElse("no reply was recorded");
  }

  /** The reads of one node. */
  List<ClientCall> readsOf(String node) {
    return reads.getOrDefault(node, List.of());
  }

  /** The broadcasts of one value. */
  List<ClientCall> broadcastsOf(long value) {
    return broadcasts.getOrDefault(value, List.of());
  }

  /**
   * The last successful read of a node, if it shows what no client had broadcast, or a value more
   * than once.
   */
  Optional<ClientCall> lastOddRead(String node) {
    return readsOf(node).stream()
        .filter(ClientCall::worked)
        .reduce((before, last) -> last)
        .filter(read -> isOdd(read.end().orElseThrow().reading()));
  }

  private boolean isOdd(ReadSnapshot reading) {
    return reading.other().isPresent()
        || reading.repeated().isPresent()
        || !broadcasts.keySet().containsAll(reading.values());
  }

  /** The successful read without a value that was invoked last. */
  Optional<ClientCall> lastWithout(long value) {
    return all.stream().filter(call -> call.lacks(value)).reduce((first, second) -> second);
  }

  /** The read with a value that was invoked last. */
  Optional<ClientCall> lastWith(long value) {
    return all.stream().filter(call -> call.shows(value)).reduce((first, second) -> second);
  }
}
