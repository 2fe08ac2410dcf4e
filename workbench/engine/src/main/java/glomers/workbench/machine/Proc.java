package glomers.workbench.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads Linux's {@code /proc} file system. Any read may return nothing, because other systems lack
 * these files, and a process's files vanish when it exits.
 */
public record Proc(Path directory) {
  /**
   * This machine's {@code /proc}. To imitate a system without it, set {@code GLOMERS_PROC} to a
   * directory that does not exist.
   */
  public static final Proc SYSTEM =
      new Proc(Path.of(System.getenv().getOrDefault("GLOMERS_PROC", "/proc")));

  /** Returns the contents of a file below this directory, or empty if it can't be read. */
  public Optional<String> read(String file) {
    try {
      return Optional.of(Files.readString(directory.resolve(file), StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Reads the named file in each subdirectory of a folder, skipping unreadable files. If {@code
   * file} is the empty string, reads the files in the folder itself.
   */
  public List<String> readEach(String folder, String file) {
    String[] entries =
        Objects.requireNonNullElse(directory.resolve(folder).toFile().list(), new String[0]);
    return Stream.of(entries)
        .flatMap(entry -> read(Path.of(folder, entry, file).toString()).stream())
        .toList();
  }
}
