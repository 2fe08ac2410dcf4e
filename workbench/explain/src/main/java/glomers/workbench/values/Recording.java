package glomers.workbench.values;

import glomers.workbench.finding.Finding;
import glomers.workbench.journal.FirstMessages;
import glomers.workbench.journal.Journal;
import glomers.workbench.journal.JournalWriter;
import glomers.workbench.journal.LoggedRun;
import glomers.workbench.journal.RetransmissionCounter;
import glomers.workbench.journal.Tee;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A completed run whose messages are stored in a journal file, so that it can be explained and
 * displayed. The messages are analysed on first use, and the result is cached. Not thread-safe.
 */
public final class Recording {
  private Outcome outcome;
  private final RetransmissionCounter messages;
  private final Path journal;
  private final LoggedRun logged;
  private Map<Long, List<String>> lateValues = Map.of();
  private Optional<TracedRun> traced; // computed lazily; null until then
  private List<Explanation> explanations; // computed lazily; null until then

  private Recording(
      Outcome outcome, RetransmissionCounter messages, Path journal, LoggedRun logged) {
    this.logged = logged;
    this.outcome = outcome;
    this.messages = messages;
    this.journal = journal;
  }

  /** A function that runs a test and records its messages in the given journal. */
  @FunctionalInterface
  public interface Run<E extends Exception> {
    Outcome with(Journal journal) throws E, IOException;
  }

  /**
   * Runs a test and writes all its messages to a file.
   *
   * @param journal the file in which to record each message and what happened to it
   */
  public static <E extends Exception> Recording of(Path journal, Run<E> run) throws E, IOException {
    return of(journal, Long.MAX_VALUE, run);
  }

  /**
   * Runs a test and writes a limited number of its messages to a file.
   *
   * @param maxMessages the maximum number of node-to-node messages to write; {@code Long.MAX_VALUE}
   *     writes all messages, including those of clients
   */
  public static <E extends Exception> Recording of(Path journal, long maxMessages, Run<E> run)
      throws E, IOException {
    try (JournalWriter writer = new JournalWriter(journal)) {
      Journal kept =
          maxMessages == Long.MAX_VALUE ? writer : new FirstMessages(writer, maxMessages);
      RetransmissionCounter messages = new RetransmissionCounter();
      LoggedRun logged = new LoggedRun();
      return new Recording(run.with(Tee.of(kept, messages, logged)), messages, journal, logged);
    }
  }

  /** Returns a copy of this recording for use after its journal has been moved to {@code file}. */
  public Recording movedTo(Path file) {
    return new Recording(outcome, messages, file, logged);
  }

  public Outcome outcome() {
    return outcome;
  }

  /** Rewords the outcome's findings, for everything that shows this recording afterwards. */
  public void reword(UnaryOperator<Finding> rewording) {
    outcome = outcome.reworded(rewording);
  }

  /** Adds to the outcome what was found beside the run. */
  public void amend(UnaryOperator<Outcome> change) {
    outcome = change.apply(outcome);
  }

  /** Returns the counts of the run's messages and retransmissions. */
  public RetransmissionCounter messages() {
    return messages;
  }

  /**
   * Returns the run's earliest STDERR lines and network messages, which the HTML report shows side
   * by side. Returns empty if no node wrote to STDERR.
   */
  public Optional<LoggedRun.PageData> stderr() {
    return Optional.of(logged).filter(LoggedRun::hasLines).map(LoggedRun::pageData);
  }

  /** Returns the file that records each message and what happened to it. */
  public Path journal() {
    return journal;
  }

  /**
   * Returns the analysis of which values each message carried; empty if the run is too large to
   * analyse, or if an earlier call failed.
   */
  public Optional<TracedRun> traced() throws IOException {
    if (traced == null) {
      traced = Optional.empty();
      traced = TracedRun.of(outcome, journal);
    }
    return traced;
  }

  /**
   * Finds out which missing values are only {@linkplain LateValues late}. Call this only for a
   * simulated run, and before {@link #explanations}.
   */
  public void findLateValues(SystemUnderTest system) throws IOException {
    lateValues = LateValues.find(system, outcome);
  }

  /** Whether values are missing, and all of them are known to be only late. */
  public boolean isOnlyLate() {
    return !lateValues.isEmpty() && lateValues.size() == MissingValues.of(outcome).size();
  }

  /** The explanations of lost and stale values. */
  public List<Explanation> explanations() throws IOException {
    if (explanations == null) {
      explanations = Explainer.explain(outcome, traced(), lateValues, Explainer.MOST);
    }
    return explanations;
  }

  /** Explains up to {@code max} values, but no fewer than the results do. */
  public List<Explanation> explanations(int max) throws IOException {
    return max <= Explainer.MOST
        ? explanations()
        : Explainer.explain(outcome, traced(), lateValues, max);
  }
}
