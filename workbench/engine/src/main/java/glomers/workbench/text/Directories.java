package glomers.workbench.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Deletes directory trees. */
public final class Directories {
  private Directories() {}

  /** Recursively deletes a directory if it exists, without following symbolic links. */
  public static void delete(Path directory) throws IOException {
    if (Files.exists(directory)) {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(file);
        }
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    }
  }

  /** Returns the deepest directory that contains both of two absolute paths. */
  public static Path common(Path one, Path other) {
    return other.startsWith(one) ? one : common(one.getParent(), other);
  }
}
