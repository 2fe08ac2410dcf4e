package glomers.workbench.cluster;

import glomers.workbench.text.Printable;
import java.io.PrintStream;

/**
 * Buffers the log lines of simulated nodes, up to a size limit. They are printed after the run,
 * because anything printed during it would be mistaken for the program's output. Not thread-safe.
 */
public final class CopiedLog implements NodeLog {
  private static final int MAX_CHARS = 16 << 20;

  private final NodeLog log;
  private final StringBuilder copy = new StringBuilder();

  /** Creates a log that also forwards each entry to {@code log}. */
  public CopiedLog(NodeLog log) {
    this.log = log;
  }

  @Override
  public void add(String node, long now, String text) {
    log.add(node, now, text);
    if (copy.length() < MAX_CHARS) {
      for (String line : text.split("\n", -1)) {
        copy.append(node).append(": ").append(Printable.text(line, MAX_CHARS)).append('\n');
      }
    }
  }

  @Override
  public void waitsUntil(long begin) {
    log.waitsUntil(begin);
  }

  @Override
  public boolean wantsDebug() {
    return log.wantsDebug();
  }

  /** Prints the copied lines, each prefixed with its node's name. */
  public void print(PrintStream out) {
    out.print(copy);
    if (copy.length() >= MAX_CHARS) {
      out.println("The rest of the nodes' log output is not shown.");
    }
  }
}
