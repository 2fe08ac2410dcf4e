package glomers.workbench.races;

import java.util.List;

/**
 * A data race: one thread of a real node could write some state while another thread accesses it.
 * Immutable.
 *
 * @param sharing the kind of caller that causes the race, such as timers. If several kinds cause
 *     races on the same field, this is the kind declared first in {@link Sharing}
 * @param text a sentence that names the state and the methods that race on it
 * @param source the quoted source lines of the two accesses
 */
public record Race(Sharing sharing, String text, List<String> source) {
  public Race {
    source = List.copyOf(source);
  }

  /** Whether either access is at the given source location, such as {@code Node.java:12}. */
  public boolean hasLine(String location) {
    return source.stream().anyMatch(line -> line.startsWith(location + " "));
  }
}
