package glomers.workbench.report;

import glomers.workbench.values.Recording;
import glomers.workbench.values.ValueSpread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Writes pictures of a run as SVG files. */
public final class Pictures {
  private Pictures() {}

  /**
   * Draws how a value spread. Draws nothing if no value was broadcast, or if the run is too large
   * to follow one.
   *
   * @param wanted the value; if empty, the one that shows most about the run
   * @param title a description of the run
   * @return whether there is a picture
   */
  public static boolean write(Recording run, Optional<Long> wanted, String title, Path file)
      throws IOException {
    Optional<ValueSpread> spread =
        wanted.isPresent()
            ? ValueSpread.of(run.outcome(), run.journal(), wanted.get())
            : run.traced().isPresent()
                ? ValueSpread.ofMostTelling(run.outcome(), run.traced().get())
                : Optional.empty();
    if (spread.isPresent()) {
      Files.writeString(file, SpaceTimeDiagram.of(spread.get(), title));
    }
    return spread.isPresent();
  }
}
