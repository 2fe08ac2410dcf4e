package glomers.workbench.network;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The crashes among the faults of a run. Times are in nanoseconds since the operations began. */
public record Crashes(List<InjectedFault> faults) {
  public Crashes {
    faults = faults.stream().filter(fault -> fault.fault().kind().crashes()).toList();
  }

  /** The crashes of a node, in the order in which they began. */
  public List<InjectedFault> of(String node) {
    return faults.stream()
        .filter(fault -> fault.fault().crashed().contains(node))
        .sorted(Comparator.comparingLong(InjectedFault::begin))
        .toList();
  }

  /** The first crash of a node at a time, or after it. */
  public Optional<InjectedFault> firstSince(String node, long time) {
    return of(node).stream().filter(crash -> crash.begin() >= time).findFirst();
  }

  /**
   * The crash that ended the life in which a node sent a message at a time. The last output of a
   * process may be read only when the process is down already.
   */
  public Optional<InjectedFault> afterSending(String node, long time) {
    return lastBefore(node, time)
        .filter(crash -> time < crash.end().orElse(Long.MAX_VALUE))
        .or(() -> firstSince(node, time));
  }

  /** Whether a node crashed in a pause: then it runs again before the pause ends. */
  public boolean endedPause(String node, InjectedFault pause) {
    return firstSince(node, pause.begin())
        .filter(crash -> crash.begin() < pause.end().orElse(Long.MAX_VALUE))
        .isPresent();
  }

  /** The last crash of a node that began before a time. */
  public Optional<InjectedFault> lastBefore(String node, long time) {
    return of(node).stream().filter(crash -> crash.begin() < time).reduce((before, last) -> last);
  }
}
