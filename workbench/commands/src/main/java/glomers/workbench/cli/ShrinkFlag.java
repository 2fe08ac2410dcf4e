package glomers.workbench.cli;

import glomers.workbench.console.UsageException;
import picocli.CommandLine.Option;

/** The flag that searches for the smallest scenario that still fails. */
@HelpSection.In(HelpSection.SEARCH)
final class ShrinkFlag {
  @Option(
      names = "--shrink",
      description = "If the test fails, look for the smallest scenario that fails the same way.")
  private boolean shrink;

  boolean isGiven() {
    return shrink;
  }

  /** Refuses it together with another flag. */
  void refuse(String other) {
    if (shrink) {
      throw new UsageException("--shrink needs a single run, so use --seed, not " + other);
    }
  }
}
