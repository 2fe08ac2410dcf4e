package glomers.workbench.program.language;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A regular expression for whole lines. Logs have millions of lines, so it rules out most of them
 * by their first character. Thread-safe: threads that fill the same entry agree on its value.
 */
public final class LinePattern {
  private final Pattern pattern;
  private final boolean canBeEmpty;
  private final Boolean[] canBeginWith = new Boolean[128]; // by ASCII code; null until it is needed

  public LinePattern(Pattern pattern) {
    this.pattern = pattern;
    canBeEmpty = pattern.matcher("").matches();
  }

  /** Empty unless the whole line matches. */
  public Optional<Matcher> match(String line) {
    if (line.isEmpty() ? !canBeEmpty : !canBeginWith(line.charAt(0))) {
      return Optional.empty();
    }
    Matcher match = pattern.matcher(line);
    return match.matches() ? Optional.of(match) : Optional.empty();
  }

  private boolean canBeginWith(char first) {
    if (first >= canBeginWith.length) {
      return true;
    }
    Boolean known = canBeginWith[first];
    if (known == null) {
      Matcher match = pattern.matcher(String.valueOf(first));
      known = match.matches() || match.hitEnd(); // then more characters could make a match
      canBeginWith[first] = known;
    }
    return known;
  }
}
