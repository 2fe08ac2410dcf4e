package glomers.workbench.program.language;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A regular expression that matches whole lines. Logs can have millions of lines, so this class
 * rejects most lines by looking up their first character in a cache. Thread-safe: threads that race
 * to fill a cache entry compute the same value.
 */
public final class LinePattern {
  private final Pattern pattern;
  private final boolean canBeEmpty;
  // Caches, for each ASCII character, whether a matching line can begin with it.
  private final Boolean[] canBeginWith = new Boolean[128];

  public LinePattern(Pattern pattern) {
    this.pattern = pattern;
    canBeEmpty = pattern.matcher("").matches();
  }

  /** Returns the matcher if the whole line matches; otherwise empty. */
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
      // If the matcher ran out of input, a longer line could still match.
      known = match.matches() || match.hitEnd();
      canBeginWith[first] = known;
    }
    return known;
  }
}
