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
 * The files in which Linux describes processes. Other systems have none, and any file may vanish
 * with its process, so every reading may be empty.
 */
public record Proc(Path directory) {
  /** This system's. To imitate another one, let {@code GLOMERS_PROC} name a missing directory. */
  public static final Proc SYSTEM =
      new Proc(Path.of(System.getenv().getOrDefault("GLOMERS_PROC", "/proc")));

  /** The text of a file. */
  public Optional<String> read(String file) {
    try {
      return Optional.of(Files.readString(directory.resolve(file), StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * The text of a file in each entry of a folder; of the entries themselves, if its name is empty.
   */
  public List<String> readEach(String folder, String file) {
    String[] entries =
        Objects.requireNonNullElse(directory.resolve(folder).toFile().list(), new String[0]);
    return Stream.of(entries)
        .flatMap(entry -> read(Path.of(folder, entry, file).toString()).stream())
        .toList();
  }
}
