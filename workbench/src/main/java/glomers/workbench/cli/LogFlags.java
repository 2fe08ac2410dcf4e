package glomers.workbench.cli;

import glomers.workbench.runner.LiveLogs;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Maelstrom's flags that show more of a running test on STDERR. */
final class LogFlags {
  @Option(names = "--log-stderr", description = "Copy the nodes' STDERR to STDERR as they write.")
  private boolean stderr;

  @Option(names = "--log-net-send", description = "Show each message on STDERR when it is sent.")
  private boolean netSend;

  @Option(
      names = "--log-net-recv",
      description = "Show each message on STDERR when it is received.")
  private boolean netRecv;

  /** The given flags, as words. */
  List<String> words() {
    List<String> words = new ArrayList<>();
    if (stderr) {
      words.add("--log-stderr");
    }
    if (netSend) {
      words.add("--log-net-send");
    }
    if (netRecv) {
      words.add("--log-net-recv");
    }
    return words;
  }

  LiveLogs logs() {
    return new LiveLogs(stderr, netSend, netRecv);
  }
}
