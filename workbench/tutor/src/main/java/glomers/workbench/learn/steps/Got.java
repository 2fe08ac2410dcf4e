package glomers.workbench.learn.steps;

import glomers.workbench.cluster.LoggedException;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Located;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.program.SourceLines;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.ProgramCode;
import glomers.workbench.run.Outcome;
import glomers.workbench.values.ThrownText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The "got" half of a failure's expected/got message. An exception thrown by the program is
 * reported first, since it often explains the rest. Source lines that the text refers to are
 * quoted. Immutable.
 *
 * @param locations the source lines that the text blames, in order of mention
 * @param related further lines for the page to mark, such as those of an interleaving
 */
public record Got(String text, List<SourceLocation> locations, List<SourceLocation> related) {
  private static final int MAX_QUOTED_LINES = 3;

  /** Findings that may explain a failure of another kind. */
  private static final List<FindingKind> POSSIBLE_CAUSES =
      List.of(FindingKind.STILL_WAITS, FindingKind.ROUNDED_ID);

  Got(String text, List<SourceLocation> locations) {
    this(text, locations, List.of());
  }

  /** A text that blames no source line. */
  public Got(String text) {
    this(text, List.of());
  }

  static Got of(Finding failure, Outcome outcome, Subject subject) {
    List<Located> parts = new ArrayList<>();
    primaryException(outcome).ifPresent(it -> parts.add(it.withQuote(ThrownText.of(it), ".")));
    // Any exception has already been described, so don't repeat it.
    if (!failure.is(FindingKind.EXCEPTION)) {
      parts.add(failure.located());
    }
    for (FindingKind cause : POSSIBLE_CAUSES) {
      outcome.findings().stream()
          .filter(finding -> finding.is(cause) && !failure.is(cause))
          .limit(1)
          .forEach(finding -> parts.add(finding.located()));
    }
    List<SourceLocation> locations = parts.stream().flatMap(it -> it.locations().stream()).toList();
    List<String> lines = new ArrayList<>(parts.stream().map(Located::text).toList());
    sourceOf(subject.program()).quote(locations).stream()
        .limit(MAX_QUOTED_LINES)
        .forEach(lines::add);
    return new Got(String.join("\n", lines), locations);
  }

  Got append(String more) {
    return new Got(text + more, locations, related);
  }

  /**
   * Returns the likely root cause of a failure of the given kind. If the program ran out of memory
   * or threw an exception, that takes precedence. A data race is never blamed on an exception.
   */
  public static FindingKind cause(FindingKind kind, Outcome outcome) {
    if (outcome.findings().stream().anyMatch(finding -> finding.is(FindingKind.OUT_OF_MEMORY))) {
      return FindingKind.OUT_OF_MEMORY;
    }
    boolean keepsKind = kind == FindingKind.DATA_RACE || outcome.exceptions().isEmpty();
    return keepsKind ? kind : FindingKind.EXCEPTION;
  }

  /**
   * Chooses the exception to report, preferring one that killed a thread or a timer. Exceptions in
   * asynchronous tasks rank last, because they may be intentional.
   */
  private static Optional<LoggedException> primaryException(Outcome outcome) {
    return outcome.exceptions().stream()
        .min(Comparator.comparing(LoggedException::kind).thenComparing(thrown -> !thrown.ended()));
  }

  /** Reads the source that is certainly the program's. */
  static SourceLines sourceOf(SystemUnderTest program) {
    return program
        .origin()
        .project()
        .map(SourceLines::of)
        .orElseGet(() -> SourceLines.read(ProgramCode.of(program.executable()).files()));
  }
}
