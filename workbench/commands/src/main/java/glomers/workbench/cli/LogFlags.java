package glomers.workbench.cli;

import glomers.workbench.console.LiveLogs;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Maelstrom's flags that show more of a running test on STDERR. */
@HelpSection.In(HelpSection.OUTPUT)
final class LogFlags {
  @Option(names = "--log-stderr", description = "Show the nodes' logs on STDERR.")
  private boolean stderr;

  @Option(names = "--log-net-send", description = "Show each sent message on STDERR.")
  private boolean netSend;

  @Option(names = "--log-net-recv", description = "Show each received message on STDERR.")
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
