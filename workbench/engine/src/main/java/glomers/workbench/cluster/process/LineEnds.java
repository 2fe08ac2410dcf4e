package glomers.workbench.cluster.process;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Converts CR and CRLF in a node's output to LF, because Maelstrom accepts all three line endings.
 * A CR at the start of a line is kept, so that an error message can blame it for the empty line.
 * Not thread-safe.
 */
final class LineEnds extends FilterInputStream {
  private boolean afterConvertedCr;
  private boolean beginsLine = true;
  private boolean ended;
  private long lineEnds;

  LineEnds(InputStream in) {
    super(in);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int count = super.read(bytes, offset, length);
    ended = count < 0;
    int kept = convertInPlace(bytes, offset, count);
    return count > 0 && kept == 0 ? read(bytes, offset, length) : Math.min(count, kept);
  }

  /** Whether a read has reached the end of the stream. */
  boolean hasEnded() {
    return ended;
  }

  /** Returns the number of line endings that have been read. */
  long count() {
    return lineEnds;
  }

  /** Converts line endings in place, and returns the number of bytes that remain. */
  private int convertInPlace(byte[] bytes, int offset, int count) {
    int kept = 0;
    for (int i = offset; i < offset + count; i++) {
      byte next = bytes[i];
      boolean completesCrLf = next == '\n' && afterConvertedCr;
      afterConvertedCr = next == '\r' && !beginsLine;
      if (!completesCrLf) {
        byte written = afterConvertedCr ? (byte) '\n' : next;
        beginsLine = written == '\n';
        lineEnds += beginsLine ? 1 : 0;
        bytes[offset + kept++] = written;
      }
    }
    return kept;
  }
}
