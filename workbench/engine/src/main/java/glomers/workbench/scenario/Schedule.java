package glomers.workbench.scenario;

import static glomers.workbench.scenario.Arguments.require;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The operations and faults of a scenario that are given explicitly instead of drawn from the seed.
 * Immutable.
 *
 * <p>If several events are due at the same time, faults come first, then operations in their order.
 *
 * @param operations all operations except the final reads; empty if they are drawn from the seed
 * @param faults all faults; empty if they are drawn from the seed
 */
public record Schedule(
    Optional<List<ScheduledOperation>> operations, Optional<List<ScheduledFault>> faults) {
  /** An empty schedule: everything is drawn from the seed. */
  public static final Schedule NONE = new Schedule(Optional.empty(), Optional.empty());

  public Schedule {
    operations = operations.map(List::copyOf);
    faults = faults.map(List::copyOf);
  }

  /** A schedule of both operations and faults: nothing is drawn from the seed. */
  public static Schedule of(List<ScheduledOperation> operations, List<ScheduledFault> faults) {
    return new Schedule(Optional.of(operations), Optional.of(faults));
  }

  /** Whether operations and faults are both drawn from the seed. */
  public boolean isEmpty() {
    return operations.isEmpty() && faults.isEmpty();
  }

  /** The time of its last event, in nanoseconds; 0 if it has none. */
  public long endNanos() {
    return LongStream.concat(
            invocations().stream().mapToLong(ScheduledOperation::atNanos),
            scheduledFaults().stream().mapToLong(ScheduledFault::toNanos))
        .max()
        .orElse(0);
  }

  /** The scheduled operations; an empty list if they are drawn from the seed. */
  public List<ScheduledOperation> invocations() {
    return operations.orElse(List.of());
  }

  /** The scheduled faults; an empty list if they are drawn from the seed. */
  public List<ScheduledFault> scheduledFaults() {
    return faults.orElse(List.of());
  }

  /** The kinds of the scheduled faults. */
  List<Fault.Kind> kinds() {
    return scheduledFaults().stream().map(scheduled -> scheduled.fault().kind()).toList();
  }

  /** Checks that it fits the nodes, the clients and the time limit of a scenario. */
  void check(List<String> nodes, int concurrency, long timeLimitNanos) {
    for (ScheduledOperation operation : invocations()) {
      requireNode(operation.node(), nodes);
      require(
          nodes.indexOf(operation.node()) < concurrency,
          "an operation is scheduled on %s, which has no client because concurrency is only %s",
          operation.node(),
          concurrency);
    }
    for (ScheduledFault scheduled : scheduledFaults()) {
      names(scheduled.fault()).forEach(node -> requireNode(node, nodes));
    }
    Stream.concat(
            invocations().stream().map(ScheduledOperation::atNanos),
            scheduledFaults().stream().map(ScheduledFault::fromNanos))
        .forEach(time ->
            require(
                time <= timeLimitNanos,
                "an operation or fault is scheduled at %s ms, after the time limit of %s ms",
                TimeUnit.NANOSECONDS.toMillis(time),
                TimeUnit.NANOSECONDS.toMillis(timeLimitNanos)));
  }

  private static Stream<String> names(Fault fault) {
    return Stream.concat(
        fault.nodes().stream(),
        fault.links().stream().flatMap(link -> Stream.of(link.from(), link.to())));
  }

  private static void requireNode(String name, List<String> nodes) {
    String last = nodes.getLast();
    require(
        nodes.contains(name),
        "there is no node '%s': the nodes are %s",
        name,
        nodes.size() > 1 && NodeNames.areNumbered(nodes) ? nodes.get(0) + " to " + last : nodes);
  }
}
