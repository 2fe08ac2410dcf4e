package glomers.workbench.learn.steps;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.history.Operation;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.watch.RepeatedValues;
import glomers.workbench.scenario.FaultKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Relates a failure to the values that clients repeated, and the messages that the network
 * duplicated.
 */
final class Repeats {
  /** The findings that say that a node has died, or does not answer. */
  private static final Set<FindingKind> HALTS =
      Set.of(
          FindingKind.NODE_DIED,
          FindingKind.PROGRAM_FAILED,
          FindingKind.HANDLER_TIMEOUT,
          FindingKind.STDIN_NOT_READ,
          FindingKind.NO_ANSWER);

  private Repeats() {}

  /** Whether a duplicated message or a repeated broadcast may have caused the failure. */
  static boolean mayExplain(FindingKind kind, Outcome outcome) {
    return kind == FindingKind.NO_ANSWER
        ? RepeatedValues.aloneLackReplies(outcome.history())
        : duplications(outcome).findAny().isPresent() || repeatTimes(outcome).findAny().isPresent();
  }

  /** Whether a node died or stopped answering, but only once something had been repeated. */
  static boolean precedeHalt(FindingKind kind, Outcome outcome) {
    long halt = firstUnansweredTime(outcome);
    LongStream duplicated =
        duplications(outcome).filter(fault -> fault.affected() > 0).mapToLong(InjectedFault::begin);
    return HALTS.contains(kind)
        && LongStream.concat(duplicated, repeatTimes(outcome)).anyMatch(time -> time <= halt);
  }

  private static Stream<InjectedFault> duplications(Outcome outcome) {
    return outcome.injectedFaults().stream().filter(fault -> fault.is(FaultKind.DUPLICATE));
  }

  private static LongStream repeatTimes(Outcome outcome) {
    Set<Long> values = new HashSet<>();
    return outcome.history().stream()
        .filter(it -> it.isBroadcast() && it.type() == Operation.Type.INVOKE)
        .filter(broadcast -> !values.add(broadcast.broadcastValue()))
        .mapToLong(Operation::time);
  }

  /** Returns when the first request that timed out was sent, or {@code Long.MAX_VALUE}. */
  private static long firstUnansweredTime(Outcome outcome) {
    Map<Integer, Long> invoked = new HashMap<>(); // by process
    for (Operation operation : outcome.history()) {
      if (operation.error().equals(Optional.of(Operation.NO_ANSWER))) {
        return invoked.get(operation.process());
      }
      invoked.put(operation.process(), operation.time());
    }
    return Long.MAX_VALUE;
  }
}
