package glomers.workbench.values;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What happened to one value, in sentences. Immutable.
 *
 * @param outcome {@code lost}, {@code missing} on some nodes at the end, or {@code stale}
 * @param cause a clause that sums up why the value is missing; empty if the records don't show that
 * @param seen what clients saw of it first, such as the node that was asked to broadcast it
 * @param why which messages brought it to which nodes, and what happened to the others
 * @param briefWhy the same sentences, without the numbers and types of messages
 * @param end what the final reads showed
 */
public record Explanation(
    long value,
    String outcome,
    String cause,
    List<String> seen,
    List<String> why,
    List<String> briefWhy,
    List<String> end) {
  /** The outcome of a value that reached every node, but late. Stored results contain it. */
  static final String STALE = "stale";

  private static final int FIRST_CAUSES = 6;
  private static final int LAST_CAUSES = 3;

  public Explanation {
    seen = List.copyOf(seen);
    why = List.copyOf(why);
    briefWhy = List.copyOf(briefWhy);
    end = List.copyOf(end);
  }

  /**
   * Creates an explanation from the sentences in a {@code results.json}. That format has no brief
   * sentences, so they are derived from the full ones.
   */
  public Explanation(long value, String outcome, String cause, List<String> why) {
    this(value, outcome, cause, List.of(), why, withoutCitations(why), List.of());
  }

  private static List<String> withoutCitations(List<String> stored) {
    return stored.stream().map(it -> it.replaceAll(" \\(messages? \\d[^)]*\\)", "")).toList();
  }

  /** Whether a node lacked it at the end. */
  public boolean isLost() {
    return !outcome.equals(STALE);
  }

  /**
   * Returns the causes for a terminal, without the numbers of messages. A long list loses its
   * middle, because the advice is at its end.
   */
  public List<String> briefly() {
    List<String> some = new ArrayList<>(briefWhy);
    int omitted = why.size() - FIRST_CAUSES - LAST_CAUSES;
    if (omitted >= LAST_CAUSES) {
      some.subList(FIRST_CAUSES, FIRST_CAUSES + omitted).clear();
      some.add(FIRST_CAUSES, "… " + omitted + " lines omitted …");
    }
    return some;
  }

  /** Returns the whole story for a terminal, with the causes told {@link #briefly}. */
  public List<String> story() {
    return Stream.of(seen, briefly(), end).flatMap(List::stream).toList();
  }

  /** Returns all sentences, in the order of events. */
  public List<String> sentences() {
    return Stream.of(seen, why, end).flatMap(List::stream).toList();
  }
}
