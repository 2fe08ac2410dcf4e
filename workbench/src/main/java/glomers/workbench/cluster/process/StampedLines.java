package glomers.workbench.cluster.process;

import glomers.workbench.text.Printable;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/** The first lines of a process's STDERR, each with the time when it was read. Thread-safe. */
final class StampedLines {
  private static final int MOST_LINES = 1000;
  private static final int MOST_BYTES = 240;

  private final List<Stamped> lines = new ArrayList<>();
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private long began; // of the unfinished line

  /**
   * @param nanoTime the value of {@link System#nanoTime} at its first byte
   */
  record Stamped(long nanoTime, String text) {}

  synchronized void add(byte[] bytes, int count) {
    long now = System.nanoTime();
    for (int i = 0; i < count && lines.size() <= MOST_LINES; i++) {
      began = line.size() == 0 ? now : began;
      if (lines.size() == MOST_LINES) {
        lines.add(new Stamped(now, "(the later lines are only in the node's log)"));
      } else if (bytes[i] == '\n') {
        lines.add(unfinished());
        line.reset();
      } else if (line.size() <= MOST_BYTES && bytes[i] != '\r') {
        line.write(bytes[i]);
      }
    }
  }

  synchronized List<Stamped> lines() {
    List<Stamped> all = new ArrayList<>(lines);
    if (line.size() > 0) {
      all.add(unfinished());
    }
    return all;
  }

  private Stamped unfinished() {
    return new Stamped(began, Printable.text(line.toByteArray(), MOST_BYTES));
  }
}
