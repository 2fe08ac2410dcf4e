package glomers.workbench.cluster.process;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Makes every line of a node's output end in a newline: as in Maelstrom, a carriage return ends a
 * line, too, alone or with a newline after it. One at the beginning of a line stays, since it shows
 * why there is an empty line. Not thread-safe.
 */
final class LineEnds extends FilterInputStream {
  private boolean afterReturn; // which was turned into a newline
  private boolean beginsLine = true;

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
    int kept = converted(bytes, offset, count);
    return count > 0 && kept == 0 ? read(bytes, offset, length) : Math.min(count, kept);
  }

  /** Converts bytes in their place. Returns how many are left. */
  private int converted(byte[] bytes, int offset, int count) {
    int kept = 0;
    for (int i = offset; i < offset + count; i++) {
      byte next = bytes[i];
      boolean isSecondHalf = next == '\n' && afterReturn;
      afterReturn = next == '\r' && !beginsLine;
      if (!isSecondHalf) {
        byte written = afterReturn ? (byte) '\n' : next;
        beginsLine = written == '\n';
        bytes[offset + kept++] = written;
      }
    }
    return kept;
  }
}
