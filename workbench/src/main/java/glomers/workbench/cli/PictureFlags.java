package glomers.workbench.cli;

import glomers.workbench.explain.Recording;
import glomers.workbench.history.Operation;
import glomers.workbench.report.Pictures;
import glomers.workbench.report.Store;
import glomers.workbench.run.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The flags for the picture of a run. */
final class PictureFlags {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--svg",
      paramLabel = "FILE",
      description =
          "Save a copy of messages.svg, the picture of how a value spread, as this file (default:"
              + " no copy).")
  private Optional<Path> svg = Optional.empty();

  @Option(
      names = "--svg-value",
      paramLabel = "N",
      description =
          "The value to draw (default: the first that was lost, or else the most stale one, or else"
              + " the first).")
  private Optional<Long> value = Optional.empty();

  /**
   * Draws the picture of a run.
   *
   * @param title a description of the run
   */
  void draw(Recording run, Store store, String title) throws IOException {
    value.ifPresent(wanted -> check(run.outcome(), wanted));
    boolean drawn = Pictures.write(run, value, title, store.picture());
    if (svg.isPresent() && drawn) {
      Files.createDirectories(svg.get().toAbsolutePath().resolve("..").normalize());
      Files.copy(store.picture(), svg.get(), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private void check(Outcome outcome, long wanted) {
    boolean broadcast =
        outcome.history().stream()
            .filter(Operation::byClient)
            .anyMatch(op -> op.isBroadcast() && op.broadcastValue() == wanted);
    if (!broadcast) {
      throw new ParameterException(
          command.commandLine(),
          "--svg-value " + wanted + " can't be drawn: no client broadcast it in this run");
    }
  }

  /** Refuses the flags together with another flag, with which no picture is made. */
  void refuse(ScenarioFlags flags, String other) {
    if (svg.isPresent() || value.isPresent()) {
      throw flags.bad(
          (svg.isPresent() ? "--svg" : "--svg-value")
              + " and "
              + other
              + " don't go together: only a single run has a picture");
    }
  }
}
