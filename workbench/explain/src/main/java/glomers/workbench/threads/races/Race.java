package glomers.workbench.threads.races;

import glomers.workbench.finding.SourceLocation;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * A data race: one thread of a real node could write some state while another thread accesses it.
 * Immutable.
 *
 * @param sharings the kinds of callers that cause races on the same field, such as timers
 * @param text a sentence that names the state and the methods that race on it
 * @param locations the source lines that the sentence names, beginning with the field
 * @param accesses the locations of the two accesses
 * @param source the quoted source lines of the two accesses
 * @param keepsLock whether the accesses are unordered only because a lock was never released
 */
public record Race(
    Set<Sharing> sharings,
    String text,
    List<SourceLocation> locations,
    List<SourceLocation> accesses,
    List<String> source,
    boolean keepsLock) {
  public Race {
    accesses = List.copyOf(accesses);
    source = List.copyOf(source);
  }

  /** Returns the kind of caller that a learner meets first. */
  public Sharing sharing() {
    return Collections.min(sharings);
  }
}
