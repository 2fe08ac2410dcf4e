package glomers.workbench.console;

import glomers.workbench.journal.Journal;
import glomers.workbench.journal.Tee;
import java.nio.file.Path;
import java.util.List;

/**
 * What a running test shows on STDERR. Immutable.
 *
 * @param stderr whether to copy the nodes' STDERR
 * @param netSend whether to show each message when it is sent
 * @param netRecv whether to show each message when it is received
 */
public record LiveLogs(boolean stderr, boolean netSend, boolean netRecv) {
  public static final LiveLogs NONE = new LiveLogs(false, false, false);

  /** Whether anything is shown; then no progress line is shown. */
  boolean any() {
    return stderr || netSend || netRecv;
  }

  /** A journal that also shows the messages that are wanted. */
  Journal journal(Journal journal) {
    return netSend || netRecv ? Tee.of(journal, new NetLog(System.err, netSend, netRecv)) : journal;
  }

  /** Shows the nodes' STDERR, if that is wanted. Returns the action that stops showing it. */
  Runnable follow(Path nodeLogs, List<String> nodeIds) {
    return stderr ? new LogFollower(nodeLogs, nodeIds, System.err)::close : () -> {};
  }
}
