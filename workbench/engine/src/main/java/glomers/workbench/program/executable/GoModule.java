package glomers.workbench.program.executable;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the source of a Go program. A binary records its libraries' files, but no file without
 * code.
 */
final class GoModule {
  /** Matches the names that the Go tool leaves out of a module's programs. */
  private static final String IGNORED = "[._].*|vendor|testdata|.*_test\\.go";

  private GoModule() {}

  /**
   * Returns all files of the module that has the function {@code main}, except those of its other
   * programs. If there is no such module, returns the recorded files.
   */
  static Stream<Path> sources(List<Path> recorded) {
    Optional<Path> main = recorded.stream().filter(file -> hasLine(file, "func main(")).findFirst();
    Optional<Path> module = main.flatMap(file -> BinarySources.above(file, "go.mod"));
    return module.isEmpty()
        ? recorded.stream()
        : below(module.get())
            .filter(file -> recorded.contains(file) || !isOtherProgram(file, main.get()));
  }

  private static boolean isOtherProgram(Path file, Path main) {
    return hasLine(file, file.getParent().equals(main.getParent()) ? "func main(" : "package main");
  }

  private static Stream<Path> below(Path directory) {
    return Stream.ofNullable(directory.toFile().listFiles())
        .flatMap(Arrays::stream)
        .filter(it -> !it.getName().matches(IGNORED) && !new File(it, "go.mod").exists())
        .map(File::toPath)
        .flatMap(it -> Files.isDirectory(it, LinkOption.NOFOLLOW_LINKS) ? below(it) : Stream.of(it))
        .filter(it -> it.toString().endsWith(".go") && BinarySources.isPlainFile(it));
  }

  private static boolean hasLine(Path file, String start) {
    try {
      return Files.readString(file).lines().anyMatch(line -> line.startsWith(start));
    } catch (IOException e) {
      return false;
    }
  }
}
