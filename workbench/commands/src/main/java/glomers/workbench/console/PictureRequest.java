package glomers.workbench.console;

import glomers.workbench.history.Operation;
import glomers.workbench.report.Pictures;
import glomers.workbench.report.Store;
import glomers.workbench.run.Outcome;
import glomers.workbench.text.WholeFile;
import glomers.workbench.values.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The picture that the user wants of a run. Immutable.
 *
 * @param svg the file that gets a copy
 * @param value the value to draw; empty to let the workbench choose
 */
public record PictureRequest(Optional<Path> svg, Optional<Long> value) {
  public static final PictureRequest DEFAULT =
      new PictureRequest(Optional.empty(), Optional.empty());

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
      WholeFile.update(svg.get(), Files.readAllBytes(store.picture()));
    }
  }

  private void check(Outcome outcome, long wanted) {
    boolean broadcast =
        outcome.history().stream()
            .filter(Operation::byClient)
            .anyMatch(op -> op.isBroadcast() && op.broadcastValue() == wanted);
    if (!broadcast) {
      throw new UsageException(
          "--svg-value "
              + wanted
              + " has nothing to draw: no client broadcast that value in this run");
    }
  }
}
