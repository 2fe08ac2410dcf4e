package glomers.workbench.run.watch;

import glomers.workbench.history.Operation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out whether a program is silent only if a client broadcasts a value again. */
public final class RepeatedValues {
  /** What that is in words. */
  static final String ALONE_LACK_REPLIES =
      "Each broadcast without a reply had a value that a client had broadcast before.";

  private RepeatedValues() {}

  /** Whether broadcasts got no answer, but only if their value was not new. */
  public static boolean aloneLackReplies(List<Operation> history) {
    Set<Long> values = new LinkedHashSet<>();
    Set<Integer> repeating = new LinkedHashSet<>(); // processes
    boolean some = false;
    for (Operation operation : history) {
      if (operation.isBroadcast() && operation.type() == Operation.Type.INVOKE) {
        if (!values.add(operation.broadcastValue())) {
          repeating.add(operation.process());
        }
      } else if (operation.byClient()) {
        boolean repeats = repeating.remove(operation.process());
        if (operation.error().equals(Optional.of(Operation.NO_ANSWER))) {
          if (!repeats) {
            return false;
          }
          some = true;
        }
      }
    }
    return some;
  }
}
