package glomers.workbench.cluster.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The directory that a node finds again after a crash. It is beside the node's log: for {@code
 * n0.log}, it is {@code n0.disk}.
 */
final class NodeDirectory {
  private NodeDirectory() {}

  static Path of(Path log) {
    String name = log.getFileName().toString().replaceFirst("\\.log$", "");
    return log.resolveSibling(name + ".disk").toAbsolutePath();
  }

  static void deleteIfEmpty(Path log) {
    try {
      Files.deleteIfExists(of(log));
    } catch (IOException e) {
      // The node has stored something.
    }
  }

  /** Makes an empty one. */
  static void clear(Path log) throws IOException {
    Path directory = of(log);
    if (Files.exists(directory)) {
      try (Stream<Path> files = Files.walk(directory)) {
        List<Path> all = files.sorted(Comparator.reverseOrder()).toList();
        for (Path file : all) {
          Files.delete(file);
        }
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    }
    Files.createDirectory(directory);
  }
}
