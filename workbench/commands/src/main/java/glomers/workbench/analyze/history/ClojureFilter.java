package glomers.workbench.analyze.history;

import java.io.IOException;
import java.io.Reader;
import java.nio.CharBuffer;
import java.util.regex.Pattern;

/**
 * Rewrites tokens that Clojure prints but EDN does not allow. Not thread-safe.
 *
 * <p>A hexadecimal number, as in {@code #object[name 0x2f "..."]}, becomes 0, because no operation
 * needs its value. An unusual keyword, such as {@code :0}, becomes a string. Maelstrom makes a
 * keyword of any key in a message's body.
 */
final class ClojureFilter extends Reader {
  private static final String BEFORE_TOKENS = " \t\r\n,[({";
  private static final String AFTER_TOKENS = BEFORE_TOKENS + "])}\";\\";
  private static final Pattern PLAIN_KEYWORD = Pattern.compile("[A-Za-z][\\w.?-]*");

  private final Reader text;
  private CharBuffer pending = CharBuffer.allocate(0); // the unread rest of a keyword
  private int last = ' ';
  private boolean escaped;
  private boolean inString;
  private boolean inComment;

  /**
   * @param text a reader that supports {@link Reader#mark}
   */
  ClojureFilter(Reader text) {
    this.text = text;
  }

  @Override
  public int read() throws IOException {
    if (pending.hasRemaining()) {
      return pending.get();
    }
    int c = text.read();
    boolean between = !inString && !inComment && !escaped;
    if (between && c == '0' && BEFORE_TOKENS.indexOf(last) >= 0) {
      skipHex();
    }
    if (between && c == ':' && BEFORE_TOKENS.indexOf(last) >= 0) {
      pending = CharBuffer.wrap(readKeyword());
      return pending.get();
    }
    if (escaped) {
      escaped = false;
    } else if (inComment) {
      inComment = c != '\n';
    } else if (c == '\\') {
      escaped = true;
    } else if (c == '"') {
      inString = !inString;
    } else if (c == ';' && !inString) {
      inComment = true;
    }
    last = c;
    return c;
  }

  @Override
  public int read(char[] buffer, int offset, int length) throws IOException {
    int count = 0;
    while (count < length) {
      int c = read();
      if (c < 0) {
        return count == 0 ? -1 : count;
      }
      buffer[offset + count++] = (char) c;
    }
    return count;
  }

  @Override
  public void close() throws IOException {
    text.close();
  }

  /** Reads the name after a colon, and returns it as an EDN keyword or string. */
  private String readKeyword() throws IOException {
    StringBuilder name = new StringBuilder();
    text.mark(1);
    for (int c = text.read(); c >= 0 && AFTER_TOKENS.indexOf(c) < 0; c = text.read()) {
      name.append((char) c);
      text.mark(1);
    }
    text.reset();
    return PLAIN_KEYWORD.matcher(name).matches() ? ":" + name : "\"" + name + "\"";
  }

  private void skipHex() throws IOException {
    text.mark(1);
    if (text.read() != 'x') {
      text.reset();
      return;
    }
    do {
      text.mark(1);
    } while (Character.digit(text.read(), 16) >= 0);
    text.reset();
  }
}
