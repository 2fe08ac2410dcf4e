package glomers.workbench.cluster.process;

import glomers.workbench.text.Printable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The first lines of a process's STDERR, each with the time when it was read. Thread-safe. */
final class StampedLines {
  private static final int MAX_LINES = 1000;
  private static final int MAX_LINE_BYTES = 240;

  private final List<Stamped> lines = new ArrayList<>();
  // The buffer has one extra byte, so that an overlong line can be detected.
  private final byte[] line = new byte[MAX_LINE_BYTES + 1];
  private int length;
  private long lineStartNanos; // when the current line's first byte was read

  /**
   * A line with its timestamp.
   *
   * @param nanoTime the value of {@link System#nanoTime} when the line's first byte was read
   */
  record Stamped(long nanoTime, String text) {}

  synchronized void add(byte[] bytes, int count) {
    long now = System.nanoTime();
    int i = 0;
    while (i < count && lines.size() < MAX_LINES) {
      lineStartNanos = length == 0 ? now : lineStartNanos;
      // The node may be blocked on its STDERR while this loop runs, so the loop must be fast.
      for (; i < count && bytes[i] != '\n'; i++) {
        if (length < line.length && bytes[i] != '\r') {
          line[length++] = bytes[i];
        }
      }
      if (i++ < count) {
        lines.add(currentLine());
        length = 0;
      }
    }
    if (i < count && lines.size() == MAX_LINES) {
      lines.add(new Stamped(now, "(see the node's log for the remaining lines)"));
    }
  }

  synchronized List<Stamped> lines() {
    List<Stamped> all = new ArrayList<>(lines);
    if (length > 0) {
      all.add(currentLine());
    }
    return all;
  }

  private Stamped currentLine() {
    return new Stamped(lineStartNanos, Printable.text(Arrays.copyOf(line, length), MAX_LINE_BYTES));
  }
}
