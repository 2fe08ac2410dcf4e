package glomers.workbench.explain;

import java.util.ArrayList;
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
  private static final int FIRST_CAUSES = 6;
  private static final int LAST_CAUSES = 3;

  public Explanation {
    seen = List.copyOf(seen);
    why = List.copyOf(why);
  }

  /** Whether a node lacked it at the end. */
  public boolean isLost() {
    return !outcome.equals("stale");
  }

  /** Returns the causes. A long list loses its middle, because the advice is at its end. */
  public List<String> briefly() {
    int omitted = why.size() - FIRST_CAUSES - LAST_CAUSES;
    if (omitted < LAST_CAUSES) {
      return why;
    }
    List<String> some = new ArrayList<>(why.subList(0, FIRST_CAUSES));
    some.add("… " + omitted + " lines omitted …");
    some.addAll(why.subList(FIRST_CAUSES + omitted, why.size()));
    return some;
  }

  /** All sentences: first what clients saw, then the causes. */
  public List<String> sentences() {
    return Stream.concat(seen.stream(), why.stream()).toList();
  }
}
