package glomers.workbench.cluster;

import glomers.workbench.text.Printable;
import java.io.PrintStream;

/**
 * Keeps a copy of what all simulated nodes log, in order, to print it after the run: during the
 * run, what is printed would count as the program's. Not thread-safe.
 */
public final class CopiedLog implements NodeLog {
  private static final int MAX_CHARS = 16 << 20;

  private final NodeLog log;
  private final StringBuilder copy = new StringBuilder();

  /**
   * @param log receives each entry, too
   */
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
  public boolean wantsDebug() {
    return log.wantsDebug();
  }

  /** Prints each line after its node's name. */
  public void print(PrintStream out) {
    out.print(copy);
    if (copy.length() >= MAX_CHARS) {
      out.println("The rest of what the nodes logged is left out.");
    }
  }
}
