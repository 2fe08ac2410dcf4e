package glomers.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** What users of earlier versions rely on, in files. */
final class Promises {
  private static final Path RESOURCES =
      Path.of("src", "test", "resources", "compatibility").toAbsolutePath();

  /** What to do about a failure. */
  static final String KEEP = "Users rely on this. See Compatibility in CONTRIBUTING.md";

  private Promises() {}

  static List<String> lines(String file) throws IOException {
    return Files.readAllLines(RESOURCES.resolve(file));
  }

  /** Copies all files, since commands write beside them. */
  static void copyFiles(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(RESOURCES)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = directory.resolve(RESOURCES.relativize(file));
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }
}
