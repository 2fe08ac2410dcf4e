package glomers.workbench.history;

import glomers.workbench.network.Crashes;
import glomers.workbench.network.InjectedFault;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Describes why operations did not succeed. In a history, a request to a crashed node looks like
 * any other timeout, so this class also consults the list of crashes. Immutable.
 *
 * @param nodeOf maps a client's process number to the name of its node
 */
public record Failures(IntFunction<String> nodeOf, Crashes crashes) {
  /** Stands for the node of every process if only the history is known, which names no nodes. */
  public static final String UNNAMED_NODES = "nodes";

  /** Returns an instance for a history read from a file, where the crashes are unknown. */
  public static Failures withoutCrashes(IntFunction<String> nodeOf) {
    return new Failures(nodeOf, new Crashes(List.of()));
  }

  /** Whether an operation failed although its node was up all the time. */
  public boolean isNotDueToCrash(Operation invocation, Operation end) {
    return crash(invocation, end).isEmpty();
  }

  /**
   * Describes why an operation did not succeed, as a phrase to follow the node's name, such as "was
   * down".
   */
  public String of(Operation invocation, Operation end) {
    return crash(invocation, end).orElseGet(end::failure);
  }

  private Optional<String> crash(Operation invocation, Operation end) {
    if (!end.timedOut()) {
      return Optional.empty();
    }
    long invokedAt = invocation.time();
    String node = nodeOf.apply(end.process());
    for (InjectedFault crash : crashes.of(node)) {
      if (crash.begin() < invokedAt && invokedAt < crash.endFor(node)) {
        return Optional.of("was down");
      }
      if (crash.begin() == invokedAt) {
        return Optional.of("crashed when the request arrived");
      }
      if (invokedAt < crash.begin() && crash.begin() < end.time()) {
        return Optional.of("did not reply before it crashed");
      }
    }
    return Optional.empty();
  }
}
