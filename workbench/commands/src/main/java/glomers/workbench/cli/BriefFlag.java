package glomers.workbench.cli;

import glomers.workbench.console.UsageException;
import picocli.CommandLine.Option;

/** The {@code --brief} flag, which shortens results so that programs are easy to compare. */
@HelpSection.In(HelpSection.OUTPUT)
final class BriefFlag {
  @Option(
      names = "--brief",
      description = "Print a shorter result, with fewer figures, and without paths and commands.")
  private boolean brief;

  /** Reports a usage error if {@code --brief} was given, citing a conflict with {@code other}. */
  void refuse(String other) {
    if (brief) {
      throw new UsageException(
          "--brief would have no effect: " + other + " has its own output format");
    }
  }

  boolean isGiven() {
    return brief;
  }
}
