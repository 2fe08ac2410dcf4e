package glomers.workbench.run.watch;

import glomers.workbench.history.Operation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Detects runs in which the only unanswered requests were broadcasts of a repeated value. */
public final class RepeatedValues {
  /** The sentence added to a finding when {@link #aloneLackReplies} is true. */
  static final String ALONE_LACK_REPLIES = "Only broadcasts of duplicate values went unanswered.";

  private RepeatedValues() {}

  /** Whether some requests went unanswered, and all of them were broadcasts of a repeated value. */
  public static boolean aloneLackReplies(List<Operation> history) {
    Set<Long> values = new LinkedHashSet<>();
    // A client is in this set while it awaits the reply to a broadcast of a repeated value.
    Set<Integer> repeating = new LinkedHashSet<>();
    boolean anyUnanswered = false;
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
          anyUnanswered = true;
        }
      }
    }
    return anyUnanswered;
  }
}
