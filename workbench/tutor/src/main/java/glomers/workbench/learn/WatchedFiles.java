package glomers.workbench.learn;

import static glomers.workbench.program.JavaProject.isHidden;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the files that {@code learn} watches for a program in any language. */
final class WatchedFiles {
  private static final int MAX_FILES = 500;

  /** The maximum number of directory entries to scan. A program may be in a huge home directory. */
  private static final int MAX_ENTRIES = 3000;

  private static final Pattern SOURCE =
      Pattern.compile(
          "(?i).*\\.(ad[bs]|asm|[ch](pp|xx|\\+\\+)?|cc|clj[cs]?|cr|cs|cu|dart|el|erl|exs?"
              + "|f(90|95|03|08)?|fs[ix]?|gleam|go|groovy|hh|hrl|l?hs|[it]pp|java|jl|[cm]?[jt]s|[jt]sx"
              + "|kts?|lisp|lua|mli?|mm?|nims?|pas|php|p[lm]|proto|py[iwx]?|rb|rkt|rs|s|sbt|sc|scala"
              + "|scm|swift|v|vb|zig)");

  private static final Pattern BUILD_FILE =
      Pattern.compile(
          "(GNU)?[Mm]akefile|CMakeLists\\.txt|meson\\.build|build\\.gradle|pom\\.xml|dune-project"
              + "|[Jj]ustfile|package\\.json|tsconfig.*\\.json|deno\\.jsonc?|go\\.(mod|work)|deps\\.edn"
              + "|(Cargo|pyproject|gleam)\\.toml|rebar\\.config|.*\\.(cabal|cmake|[cf]sproj|mk|nimble)");

  /** The names of directories that hold build output or dependencies. */
  private static final Set<String> NOT_SOURCE =
      Set.of(
          "_build",
          "build",
          "dist",
          "node_modules",
          "obj",
          "out",
          "target",
          "vendor",
          "venv",
          "__pycache__");

  private WatchedFiles() {}

  /** Returns a script, and the files beside it that have the same extension. */
  static List<Path> beside(Path script) {
    Stream<Path> siblings =
        entries(script.getParent(), MAX_ENTRIES).stream()
            .filter(file -> !isHidden(file) && hasExtensionOf(script, file));
    return Stream.concat(Stream.of(script), siblings).distinct().limit(MAX_FILES).toList();
  }

  /** Whether a file has the extension of another; false if the other has none. */
  private static boolean hasExtensionOf(Path other, Path file) {
    String name = other.getFileName().toString();
    int dot = name.lastIndexOf('.');
    return dot > 0 && file.toString().endsWith(name.substring(dot));
  }

  /**
   * Returns the source and build files below a directory. The search is breadth-first, so the
   * deepest files are the ones omitted if a limit is reached.
   */
  static List<Path> below(Path root) {
    List<Path> files = new ArrayList<>();
    Deque<Path> directories = new ArrayDeque<>(List.of(root));
    int entriesLeft = MAX_ENTRIES;
    while (!directories.isEmpty() && entriesLeft > 0 && files.size() < MAX_FILES) {
      for (Path entry : entries(directories.remove(), entriesLeft)) {
        entriesLeft--;
        if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
          if (mayHaveSource(entry) && !entry.equals(root.resolve("store"))) {
            directories.add(entry);
          }
        } else if (files.size() < MAX_FILES && isSource(entry)) {
          files.add(entry);
        }
      }
    }
    return files;
  }

  /** Cargo tags its output directory, and Python its environments, whatever their names. */
  private static boolean mayHaveSource(Path directory) {
    return !isHidden(directory)
        && !NOT_SOURCE.contains(directory.getFileName().toString())
        && !Files.exists(directory.resolve("CACHEDIR.TAG"))
        && !Files.exists(directory.resolve("pyvenv.cfg"));
  }

  private static boolean isSource(Path file) {
    String name = file.getFileName().toString();
    return !isHidden(file)
        && (SOURCE.matcher(name).matches() || BUILD_FILE.matcher(name).matches());
  }

  private static List<Path> entries(Path directory, int limit) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.limit(limit).sorted().toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of(); // the directory is deleted or unreadable, so treat it as empty
    }
  }
}
