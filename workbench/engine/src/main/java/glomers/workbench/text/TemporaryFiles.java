package glomers.workbench.text;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks the temporary files and directories in use. A signal ends the JVM without running {@code
 * finally} blocks, and {@code deleteOnExit} deletes only empty directories. Thread-safe.
 */
public final class TemporaryFiles {
  private static final Set<Path> IN_USE = new TreeSet<>(); // guarded by the class

  private TemporaryFiles() {}

  /** Tracks a file or directory, and returns it. */
  public static synchronized Path add(Path path) {
    IN_USE.add(path);
    return path;
  }

  /** Stops tracking a file that is about to be renamed. */
  static synchronized void keep(Path path) {
    IN_USE.remove(path);
  }

  /** Deletes a file, or a directory with its content, if that is possible. */
  public static synchronized void delete(Path path) {
    try {
      IN_USE.remove(path);
      Directories.delete(path);
    } catch (IOException e) {
      // A leftover file must not fail the command.
    }
  }

  /** Deletes everything that is still in use. Call this just before the process ends. */
  public static synchronized void deleteAll() {
    new TreeSet<>(IN_USE).forEach(TemporaryFiles::delete);
  }
}
