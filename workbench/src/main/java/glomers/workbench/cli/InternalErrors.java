package glomers.workbench.cli;

import glomers.workbench.text.Printable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Reports a bug of the workbench in two lines. The stack trace goes to a file. */
final class InternalErrors {
  private static final int MOST_CHARS = 300;

  private InternalErrors() {}

  /**
   * Returns the lines for people.
   *
   * @param directory where the file is written
   */
  static List<String> report(Throwable bug, Path directory) {
    String what =
        "glomers: internal error, a bug in the workbench: "
            + Printable.text(bug.toString(), MOST_CHARS);
    try {
      Path file = Files.createTempFile(directory, "glomers-error-", ".txt");
      try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
        bug.printStackTrace(out);
      }
      return List.of(what, "To report it, send your command and " + file);
    } catch (IOException e) {
      return List.of(
          what, "It was thrown at " + Arrays.stream(bug.getStackTrace()).limit(3).toList());
    }
  }
}
