package glomers.workbench.program.executable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Scanner;
import java.util.stream.Stream;

/** Finds a binary's source files from the paths that Go or Cargo recorded during the build. */
final class BinarySources {
  /** A file in Go's standard library. Every Go binary contains this path. */
  private static final String GO_RUNTIME = "runtime/proc.go";

  /**
   * Matches the files that a build script generates, which may hold secrets. Cargo puts them in
   * {@code build/NAME-HASH/out} or in {@code build/NAME/HASH/out}.
   */
  private static final String CARGO_GENERATED = ".*/build/[^/]+(/(?!src/)[^/]+)?/out/.*";

  private BinarySources() {}

  /**
   * Returns the binary's source files that still exist, excluding those of other modules or
   * workspaces. The list is empty if the build recorded no paths, as with C or {@code go build
   * -trimpath}.
   */
  static List<Path> of(Path binary) {
    try {
      boolean isGo = ProgramFile.contains(binary, GO_RUNTIME);
      List<Path> recorded =
          (isGo ? ofGo(binary) : ofCargo(binary))
              .filter(
                  name -> name.startsWith("/") && !name.matches(".*(/vendor|@v\\d+\\.[^/]*)/.*"))
              .map(name -> Path.of(name).normalize())
              .filter(BinarySources::isPlainFile)
              .toList();
      Path workspace = above(binary, "Cargo.toml").orElse(Path.of("/"));
      return (isGo
              ? GoModule.sources(recorded)
              : recorded.stream().filter(it -> it.startsWith(workspace)))
          .distinct()
          .sorted()
          .toList();
    } catch (IOException | InvalidPathException e) {
      return List.of(); // the recorded paths can't be read, so the sources are unknown
    }
  }

  /**
   * Whether it is a readable file, and not a symbolic link, which could point to a private file.
   */
  static boolean isPlainFile(Path file) {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(file);
  }

  /** Returns the nearest directory above a file that has a manifest with this name. */
  static Optional<Path> above(Path file, String manifest) {
    return Stream.iterate(file.getParent(), Objects::nonNull, Path::getParent)
        .filter(it -> Files.exists(it.resolve(manifest)))
        .findFirst();
  }

  /** Extracts the NUL-delimited source paths from a Go binary, excluding the standard library. */
  private static Stream<String> ofGo(Path binary) throws IOException {
    List<String> names;
    try (Scanner strings = new Scanner(Files.newInputStream(binary), StandardCharsets.UTF_8)) {
      names = strings.useDelimiter("\0+").tokens().filter(name -> name.endsWith(".go")).toList();
    }
    return names.stream()
        .filter(name -> name.endsWith("/" + GO_RUNTIME))
        .limit(1)
        .map(runtime -> runtime.substring(0, runtime.length() - GO_RUNTIME.length()))
        .flatMap(library -> names.stream().filter(name -> !name.startsWith(library)));
  }

  /**
   * Reads the source paths from the Make dependency file that Cargo writes next to the binary.
   * Spaces in these paths are escaped with a backslash.
   */
  private static Stream<String> ofCargo(Path binary) throws IOException {
    Path rule = binary.resolveSibling(binary.getFileName() + ".d");
    String text = Files.isRegularFile(rule) ? Files.readString(rule) : "";
    return Stream.of(text.split("(?<!\\\\)\\s"))
        .map(name -> name.replace("\\ ", " "))
        .filter(name -> name.endsWith(".rs"))
        .filter(name -> !name.matches(CARGO_GENERATED));
  }
}
