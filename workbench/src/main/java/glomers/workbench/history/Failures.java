package glomers.workbench.history;

import glomers.workbench.network.Crashes;
import glomers.workbench.network.InjectedFault;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Says why operations did not succeed. It needs the crashes, because a history shows a request to a
 * crashed node only as a timeout. Immutable.
 *
 * @param nodeOf the name of the node that a process sends requests to
 */
public record Failures(IntFunction<String> nodeOf, Crashes crashes) {
  /** For a stored history, whose crashes are not known. */
  public static Failures withoutCrashes(IntFunction<String> nodeOf) {
    return new Failures(nodeOf, new Crashes(List.of()));
  }

  /** What the node did instead of a successful reply: a predicate, such as "was down". */
  public String of(Operation invocation, Operation end) {
    if (!end.timedOut()) {
      return end.failure();
    }
    long asked = invocation.time();
    for (InjectedFault crash : crashes.of(nodeOf.apply(end.process()))) {
      if (crash.begin() < asked && asked < crash.end().orElse(Long.MAX_VALUE)) {
        return "was down";
      }
      if (crash.begin() == asked) {
        return "crashed when the request arrived";
      }
      if (asked < crash.begin() && crash.begin() < end.time()) {
        return "did not reply before it crashed";
      }
    }
    return end.failure();
  }
}
