package glomers.workbench.text;

/** The escape sequences for a line that a terminal shows only until the next output replaces it. */
public final class StatusLine {
  /**
   * Erases from the cursor's row downwards, because a narrowed window may have wrapped the line. It
   * erases the first column separately, or else tmux would copy a line in the top row to its
   * history.
   */
  public static final String ERASE = "\r\033[K\033[C\033[J\r";

  private StatusLine() {}

  /**
   * Returns the output that replaces the status line with {@code text}. It turns wrapping off while
   * it prints, and returns the cursor to the line's start, so it works at any width.
   */
  public static String of(String text) {
    return ERASE + "\033[?7l" + text + "\033[?7h\r";
  }
}
