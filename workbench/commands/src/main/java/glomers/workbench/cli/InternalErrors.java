package glomers.workbench.cli;

import glomers.workbench.text.Printable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Reports a bug in the workbench with a two-line message, and saves the stack trace to a file. */
final class InternalErrors {
  private static final int MAX_CHARS = 300;

  private InternalErrors() {}

  /** Writes the stack trace to a new file in {@code directory}, and returns the lines to print. */
  static List<String> report(Throwable bug, Path directory) {
    String summary =
        "glomers: internal error (a bug in the workbench): "
            + Printable.text(bug.toString(), MAX_CHARS);
    try {
      Path file = Files.createTempFile(directory, "glomers-error-", ".txt");
      try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
        bug.printStackTrace(out);
      }
      return List.of(summary, "To report it, send us your command line and the file " + file);
    } catch (IOException e) {
      return List.of(
          summary, "Stack trace: " + Arrays.stream(bug.getStackTrace()).limit(3).toList());
    }
  }
}
