package glomers.workbench.explain;

import java.util.List;
import java.util.stream.Stream;

/**
 * What happened to one value, in sentences. Immutable.
 *
 * @param outcome {@code lost}, {@code missing} on some nodes at the end, or {@code stale}
 * @param seen what clients saw of it: which nodes were asked to broadcast it, and what reads
 *     contained
 * @param why the causes: which messages brought it to which nodes, and what happened to the others
 */
public record Explanation(long value, String outcome, List<String> seen, List<String> why) {
  public Explanation {
    seen = List.copyOf(seen);
    why = List.copyOf(why);
  }

  /** Whether a node lacked it at the end. */
  public boolean isLost() {
    return !outcome.equals("stale");
  }

  /** All sentences: first what clients saw, then the causes. */
  public List<String> sentences() {
    return Stream.concat(seen.stream(), why.stream()).toList();
  }
}
