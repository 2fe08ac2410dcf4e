package glomers.workbench.network;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The crashes injected during a run. Times are in nanoseconds since client operations began. */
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

  /** Returns the node's first crash that began at or after {@code time}. */
  public Optional<InjectedFault> firstSince(String node, long time) {
    return of(node).stream().filter(crash -> crash.begin() >= time).findFirst();
  }

  /**
   * Returns the node's first crash after it sent a message. The send was recorded at {@code time},
   * which may fall within that crash, because a process's output can be read after it has died.
   */
  public Optional<InjectedFault> afterSending(String node, long time) {
    return lastBefore(node, time)
        .filter(crash -> time < crash.end().orElse(Long.MAX_VALUE))
        .or(() -> firstSince(node, time));
  }

  /**
   * Whether a crash cut the node's pause short. A node that crashes while paused may restart before
   * {@code pause} is over.
   */
  public boolean endedPause(String node, InjectedFault pause) {
    return firstSince(node, pause.begin())
        .filter(crash -> crash.begin() < pause.end().orElse(Long.MAX_VALUE))
        .isPresent();
  }

  /** Returns the node's last crash that began before {@code time}. */
  public Optional<InjectedFault> lastBefore(String node, long time) {
    return of(node).stream().filter(crash -> crash.begin() < time).reduce((before, last) -> last);
  }
}
