package glomers.workbench.page;

import glomers.workbench.history.Failures;
import glomers.workbench.history.Operation;
import glomers.workbench.history.Operation.Type;
import glomers.workbench.journal.Column;
import glomers.workbench.journal.RetransmissionCounter;
import glomers.workbench.journal.TrafficSeries;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Link;
import glomers.workbench.values.Explanation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The parts of a page's data, as maps. Times are microseconds since the operations began. In a
 * column of numbers, -1 stands for none. {@code run.js} describes the format.
 */
public final class RunData {
  /** How many operations a page has at most; of more, the first ones. */
  private static final int MAX_OPERATIONS = 60_000;

  /** How many cells a table of values may have. */
  static final int MAX_CELLS = 250_000;

  private RunData() {}

  public static List<Map<String, Object>> faults(List<InjectedFault> all, List<String> nodes) {
    List<Map<String, Object>> faults = new ArrayList<>();
    for (InjectedFault injected : all) {
      Map<String, Object> map = new LinkedHashMap<>();
      map.put("name", injected.name());
      map.put("kind", injected.fault().kind().toString());
      map.put("colour", injected.fault().kind().colour());
      map.put("touched", injected.fault().kind().touches());
      map.put("detail", injected.detail());
      map.put("extent", injected.fault().extent());
      map.put("begin", micros(injected.begin()));
      map.put("end", micros(injected.end()));
      map.put("affected", injected.affected());
      map.put("links", injected.fault().links().stream().map(link -> link(link, nodes)).toList());
      map.put("paused", injected.fault().paused().stream().map(nodes::indexOf).toList());
      map.put("down", injected.fault().crashed().stream().map(nodes::indexOf).toList());
      // A crash that no handler triggered is forced at the restart, and so takes no time.
      map.put(
          "inHandler",
          injected.fault().atOutput() > 0
              && injected.end().orElse(Long.MAX_VALUE) > injected.begin());
      faults.add(map);
    }
    return faults;
  }

  private static int[] link(Link link, List<String> nodes) {
    return new int[] {nodes.indexOf(link.from()), nodes.indexOf(link.to())};
  }

  /**
   * The nodes, faults and operations of a run, as {@code run.js} describes them.
   *
   * @param history the operations to show
   */
  public static Map<String, Object> timeline(Outcome outcome, Collection<Operation> history) {
    List<String> nodes = outcome.scenario().nodeIds();
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("nodes", nodes);
    map.put("workloadEnd", micros(outcome.scenario().timeLimitNanos()));
    map.put("faults", faults(outcome.injectedFaults(), nodes));
    map.put("operations", operations(history, nodes, outcome.failures()));
    return map;
  }

  /**
   * The operations as columns, in the order of their invocations.
   *
   * @param nodes empty if the nodes are unknown
   */
  public static Map<String, Object> operations(
      Collection<Operation> history, List<String> nodes, Failures failures) {
    List<String> outcomes = new ArrayList<>(List.of("ok"));
    Column node = new Column();
    Column read = new Column();
    Column value = new Column();
    Column begin = new Column();
    List<Long> took = new ArrayList<>();
    List<Integer> outcome = new ArrayList<>();
    ReadColumns reads = new ReadColumns();
    Map<Integer, Integer> pending = new LinkedHashMap<>(); // by process
    List<Operation> invocations = new ArrayList<>();
    long total = 0;
    for (Operation operation : history) {
      if (!operation.byClient()) {
        continue;
      }
      if (operation.type() == Type.INVOKE) {
        total++;
        if (took.size() < MAX_OPERATIONS) {
          pending.put(operation.process(), took.size());
          invocations.add(operation);
          node.add(nodes.indexOf(failures.nodeOf().apply(operation.process())));
          read.add(operation.isBroadcast() ? 0 : 1);
          value.add(operation.isBroadcast() ? operation.broadcastValue() : Column.NONE);
          begin.add(micros(operation.time()));
          took.add(Column.NONE);
          outcome.add((int) Column.NONE);
          reads.addRow();
        }
      } else if (pending.containsKey(operation.process())) {
        int row = pending.remove(operation.process());
        took.set(row, micros(operation.time()) - begin.at(row));
        String end =
            operation.type() == Type.OK ? "ok" : failures.of(invocations.get(row), operation);
        if (!outcomes.contains(end)) {
          outcomes.add(end);
        }
        outcome.set(row, outcomes.indexOf(end));
        if (operation.isOkRead()) {
          reads.set(row, operation.reading());
        }
      }
    }
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("total", total);
    map.put("outcomes", outcomes);
    map.put("node", node.toArray());
    map.put("read", read.toArray());
    map.put("value", value.toArray());
    map.put("begin", begin.toArray());
    map.put("took", took);
    map.put("outcome", outcome);
    map.putAll(reads.toMap(MAX_CELLS));
    return map;
  }

  static Map<String, Object> traffic(RetransmissionCounter messages) {
    TrafficSeries traffic = messages.traffic();
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("interval", micros(traffic.intervalNanos()));
    for (TrafficSeries.Kind kind : TrafficSeries.Kind.values()) {
      map.put(kind.name().toLowerCase(Locale.ROOT), traffic.counts(kind));
    }
    map.put("complete", messages.counts().complete());
    return map;
  }

  /** The values whose messages a page keeps first: missing ones, stale ones, and the first one. */
  static Set<Long> telling(Outcome outcome, int most) {
    Set<Long> values = new LinkedHashSet<>();
    MissingValues.of(outcome).stream().limit(most).forEach(values::add);
    outcome.workload().worstStale().stream()
        .limit(most)
        .forEach(stale -> values.add(stale.value()));
    return values;
  }

  /** The explanations as the terminal tells them, by value. */
  public static Map<Long, List<String>> stories(List<Explanation> explanations) {
    Map<Long, List<String>> stories = new LinkedHashMap<>();
    explanations.forEach(it -> stories.put(it.value(), it.story()));
    return stories;
  }

  static long micros(OptionalLong nanos) {
    return nanos.isPresent() ? micros(nanos.getAsLong()) : Column.NONE;
  }

  public static long micros(long nanos) {
    return TimeUnit.NANOSECONDS.toMicros(nanos);
  }
}
