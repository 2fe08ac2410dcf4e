package glomers.workbench.cluster.process;

import glomers.workbench.text.Printable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The first lines of a process's STDERR, each with the time when it was read. Thread-safe. */
final class StampedLines {
  private static final int MOST_LINES = 1000;
  private static final int MOST_BYTES = 240;

  private final List<Stamped> lines = new ArrayList<>();
  private final byte[] line = new byte[MOST_BYTES + 1]; // one more shows that it was cut
  private int length;
  private long began; // of the unfinished line

  /**
   * @param nanoTime the value of {@link System#nanoTime} at its first byte
   */
  record Stamped(long nanoTime, String text) {}

  synchronized void add(byte[] bytes, int count) {
    long now = System.nanoTime();
    int i = 0;
    while (i < count && lines.size() < MOST_LINES) {
      began = length == 0 ? now : began;
      for (; i < count && bytes[i] != '\n'; i++) { // a node waits while this runs
        if (length < line.length && bytes[i] != '\r') {
          line[length++] = bytes[i];
        }
      }
      if (i++ < count) {
        lines.add(unfinished());
        length = 0;
      }
    }
    if (i < count && lines.size() == MOST_LINES) {
      lines.add(new Stamped(now, "(the later lines are only in the node's log)"));
    }
  }

  synchronized List<Stamped> lines() {
    List<Stamped> all = new ArrayList<>(lines);
    if (length > 0) {
      all.add(unfinished());
    }
    return all;
  }

  private Stamped unfinished() {
    return new Stamped(began, Printable.text(Arrays.copyOf(line, length), MOST_BYTES));
  }
}
