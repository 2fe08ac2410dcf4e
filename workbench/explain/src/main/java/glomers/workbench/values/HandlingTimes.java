package glomers.workbench.values;

import glomers.workbench.journal.MessageColumns;
import glomers.workbench.network.InjectedFault;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells the earliest time at which a node could handle a message. A client's request may wait
 * behind other messages, and a paused node handles nothing. Not thread-safe.
 */
final class HandlingTimes implements MessageColumns.BroadcastListener {
  private final Calls calls;
  private final List<InjectedFault> pauses;
  private final Map<Long, Long> arrivals = new LinkedHashMap<>(); // by the invocation's index

  HandlingTimes(Calls calls, List<InjectedFault> faults) {
    this.calls = calls;
    pauses =
        faults.stream()
            .filter(it -> !it.fault().paused().isEmpty())
            .sorted(Comparator.comparingLong(InjectedFault::begin))
            .toList();
  }

  @Override
  public void arrived(String node, long value, long time) {
    for (ClientCall call : calls.broadcastsOf(value)) {
      if (call.node().equals(node) && call.begin().time() <= time) {
        arrivals.merge(call.begin().index(), time, Math::min);
      }
    }
  }

  /** Whether the journal shows that a broadcast reached its node. */
  boolean hasArrived(ClientCall call) {
    return arrivals.containsKey(call.begin().index());
  }

  /** Whether a broadcast reached its node at the instant of its invocation. */
  boolean arrivedAtOnce(ClientCall call) {
    return arrivals.getOrDefault(call.begin().index(), Possession.NEVER) == call.begin().time();
  }

  /** Returns when a broadcast arrived. Without a recorded arrival, its invocation stands in. */
  long arrival(ClientCall call) {
    return arrivals.getOrDefault(call.begin().index(), call.begin().time());
  }

  /** Returns the time for a broadcast. */
  long of(ClientCall call) {
    long time = of(call.node(), arrival(call));
    return call.worked() ? Math.min(time, call.end().orElseThrow().time()) : time;
  }

  /** Returns the time for a message that arrived at a node. */
  long of(String node, long arrived) {
    long time = arrived;
    for (InjectedFault pause : pauses) {
      long end = pause.end().orElse(Possession.NEVER);
      if (pause.begin() <= time && time < end && pause.fault().paused().contains(node)) {
        time = end;
      }
    }
    return time;
  }
}
