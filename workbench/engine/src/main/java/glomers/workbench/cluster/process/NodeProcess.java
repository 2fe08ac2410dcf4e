package glomers.workbench.cluster.process;

import glomers.workbench.machine.ProcessTree;
import java.nio.file.Path;
import java.util.List;

/** A node's process, as seen from outside its cluster. Confined to the event-loop thread. */
public interface NodeProcess {
  Path program();

  /** Returns the file that holds its STDERR. */
  Path log();

  ProcessTree tree();

  boolean hasSent();

  /** Whether it has written the beginning of a line to STDOUT, but not the end. */
  boolean hasUnfinishedLine();

  /** Closes its STDIN. */
  void endInput();

  /** Whether it has ended, and all of its output was read. */
  boolean outputEnded();

  /** Lets it exit, and collects its lines on STDOUT that are not messages for {@link #threads}. */
  void expectThreads();

  /** Returns the thread dump that it has written to STDOUT. */
  List<String> threads();
}
