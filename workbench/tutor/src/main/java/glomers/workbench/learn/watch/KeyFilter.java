package glomers.workbench.learn.watch;

import java.util.Optional;

/**
 * Tells keys from other input in a terminal, which is called text here: a pasted or typed command,
 * or an arrow's escape sequence. Text lasts until Enter, or a second of silence. Not thread-safe.
 */
final class KeyFilter {
  /** Stands for the first text. No byte from a pipe has this value. */
  static final char FIRST_TEXT = 0x100;

  /** Stands for any later text. */
  static final char TEXT = '?';

  private static final long SILENCE_NANOS = 1_000_000_000;

  private char text = FIRST_TEXT;
  private boolean isInText;
  private long lastNanos;

  /**
   * Returns the key that was pressed, or a constant of this class if text begins.
   *
   * @param burst characters that arrived together
   * @param nanos when they arrived
   */
  Optional<Character> keyOf(String burst, long nanos) {
    boolean continuesText = isInText && nanos - lastNanos < SILENCE_NANOS;
    boolean isKey = !continuesText && burst.matches("(?i)[hpdnsrqy][\r\n]*");
    isInText = !isKey && !burst.matches("(?s).*[\r\n]");
    lastNanos = nanos;
    if (continuesText || burst.matches("[\r\n]+")) {
      return Optional.empty();
    }
    char key = isKey ? Character.toLowerCase(burst.charAt(0)) : text;
    text = isKey ? text : TEXT;
    return Optional.of(key);
  }
}
