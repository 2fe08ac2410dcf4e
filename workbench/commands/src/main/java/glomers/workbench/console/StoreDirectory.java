package glomers.workbench.console;

import glomers.workbench.text.FileError;
import glomers.workbench.text.Printable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The directory for results. It is not created until a command needs it. Not thread-safe. */
public final class StoreDirectory {
  private Path path;
  private boolean isFinal;

  /** Unless the user chose {@code path}, a temporary directory may replace it. */
  public StoreDirectory(Path path, boolean isChosen) {
    this.path = path;
    isFinal = isChosen;
  }

  public Path path() {
    path = isFinal ? path : orTemporary(path);
    isFinal = true;
    return path;
  }

  /**
   * A directory, or a temporary one in its place if it can't be written: then the user, who named
   * neither, still gets the results.
   */
  private static Path orTemporary(Path directory) {
    try {
      Files.createDirectories(directory);
      if (Files.isWritable(directory)) {
        return directory;
      }
    } catch (IOException e) {
      // said below
    }
    try {
      Path temporary = Files.createTempDirectory("glomers-store");
      System.err.println(
          "glomers: can't write to %s, so the results are in %s"
              .formatted(Printable.of(directory.toAbsolutePath().normalize()), temporary));
      return temporary;
    } catch (IOException e) {
      return directory; // whose own error follows
    }
  }

  /** Creates a file for the messages of a run that is not stored. It is deleted at exit. */
  public static Path temporaryFile() {
    try {
      Path file = Files.createTempFile("glomers-messages", ".jsonl");
      file.toFile().deleteOnExit();
      return file;
    } catch (IOException e) {
      String why = FileError.text(e);
      throw new UncheckedIOException("can't create a temporary file for the messages: " + why, e);
    }
  }
}
