package glomers.workbench.learn;

import glomers.workbench.program.executable.BuildCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs a build, and tells what it writes from what the user saves. Otherwise a build that writes a
 * watched file would start itself again and again. Thread-safe.
 */
final class WatchedBuild {
  private final BuildCommand command;
  private final Path executable;

  /** The hash of each source's contents at the start of the latest build. */
  private volatile Map<Path, Integer> before = Map.of();

  /** When each watched file had been modified at the end of that build; empty until then. */
  private volatile Optional<Map<Path, Long>> after = Optional.empty();

  WatchedBuild(BuildCommand command, Path executable) {
    this.command = command;
    this.executable = executable;
  }

  String line() {
    return command.line();
  }

  List<Path> sources() {
    return WatchedFiles.below(command.directory());
  }

  /** Builds the program, and returns lines that say why if that fails. */
  Optional<List<String>> run(Supplier<List<Path>> watched) throws IOException {
    before = toMap(sources(), WatchedBuild::hash);
    after = Optional.empty();
    try {
      return command.run();
    } finally {
      after = Optional.of(toMap(watched.get(), WatchedBuild::modified));
    }
  }

  /**
   * Whether a file last changed during the build, and needs no further build. A source with new
   * contents does need one, because the user may have saved it.
   */
  boolean hasWritten(Path file) {
    Integer old = before.get(file);
    return after.map(times -> times.getOrDefault(file, 0L) == modified(file)).orElse(true)
        && (file.equals(executable) || old == null || old == hash(file));
  }

  /** Returns when a file was modified; 0 if it does not exist. */
  static long modified(Path file) {
    return file.toFile().lastModified();
  }

  private static int hash(Path file) {
    try {
      return Files.isRegularFile(file) ? Arrays.hashCode(Files.readAllBytes(file)) : 0;
    } catch (IOException e) {
      return 0; // it has been deleted
    }
  }

  private static <T> Map<Path, T> toMap(List<Path> files, Function<Path, T> value) {
    return files.stream().collect(Collectors.toUnmodifiableMap(file -> file, value));
  }
}
