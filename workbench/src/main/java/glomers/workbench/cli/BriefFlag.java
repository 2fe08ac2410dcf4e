package glomers.workbench.cli;

import glomers.workbench.runner.UsageException;
import picocli.CommandLine.Option;

/** The {@code --brief} flag, which shortens results so that programs are easy to compare. */
final class BriefFlag {
  @Option(
      names = "--brief",
      description =
          "Print only the verdict, what was lost and why, how long values took, and the messages."
              + " If a small scenario lists its operations, simulate still prints its events and last reads.")
  private boolean brief;

  /** Reports a usage error if {@code --brief} was given, citing a conflict with {@code other}. */
  void refuse(String other) {
    if (brief) {
      throw new UsageException(
          "--brief would have no effect: " + other + " prints its own results");
    }
  }

  boolean isGiven() {
    return brief;
  }
}
