package glomers.common.io;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * Splits a stream into lines, in bounded memory: of a line over the limit, it keeps only the start.
 * Not thread-safe, except for {@link #unfinished}.
 */
public final class LineReader {
  private final InputStream in;
  private final int maxLineBytes;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final byte[] buffer = new byte[64 * 1024]; // a pipe holds no more
  private int position; // where the next line begins, or continues
  private int limit; // where the bytes that were read end

  public LineReader(InputStream in, int maxLineBytes) {
    this.in = in;
    this.maxLineBytes = maxLineBytes;
  }

  /**
   * The next line without its newline; empty at the end of the stream. Of a line over the limit,
   * this is the first {@code maxLineBytes + 1} bytes. Bytes after the last newline are a line, too.
   */
  public Optional<byte[]> next() throws IOException {
    while (limit >= 0) {
      int end = position;
      while (end < limit && buffer[end] != '\n') {
        end++;
      }
      line.write(buffer, position, Math.min(end - position, maxLineBytes + 1 - line.size()));
      if (end < limit) {
        position = end + 1;
        return Optional.of(takeLine());
      }
      limit = in.read(buffer);
      position = 0;
    }
    return line.size() == 0 ? Optional.empty() : Optional.of(takeLine());
  }

  /** The start of a line whose newline has not arrived yet. Any thread may call it. */
  public byte[] unfinished() {
    return line.toByteArray();
  }

  private byte[] takeLine() {
    byte[] whole = line.toByteArray();
    line.reset();
    return whole;
  }
}
