package glomers.workbench.cli;

import glomers.workbench.console.PictureRequest;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags for the picture of a run. */
@HelpSection.In(HelpSection.OUTPUT)
final class PictureFlags {

  @Option(
      names = "--svg",
      paramLabel = "FILE",
      description = "Save a picture of how a value spread.")
  private Optional<Path> svg = Optional.empty();

  @Option(
      names = "--svg-value",
      paramLabel = "N",
      description = "The value to draw (default: a lost or stale value, if there is one).")
  private Optional<Long> value = Optional.empty();

  PictureRequest request() {
    return new PictureRequest(svg, value);
  }
}
