package glomers.workbench.learn.watch;

import glomers.workbench.text.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Notices saves: it looks at the times and sizes of a few files, again and again. That works on
 * every file system, and on macOS it is faster than the JDK's watch service, which looks every two
 * seconds. Not thread-safe.
 */
final class SaveWatch {
  private static final int NAMED = 5;

  /** To list the files walks directories, so most looks use the last list. */
  private static final int LOOKS_PER_LIST = 20;

  private final FileList files;
  private final Predicate<Path> isIgnored;
  private List<Path> listed;
  private int looks;
  private Map<Path, List<Long>> seen;

  /** The files to look at, some of which may be new. */
  @FunctionalInterface
  interface FileList {
    List<Path> list() throws IOException;
  }

  /**
   * @param isIgnored whether the latest change to a file does not count as a save
   */
  SaveWatch(FileList files, Predicate<Path> isIgnored) throws IOException {
    this.isIgnored = isIgnored;
    this.files = files;
    listed = files.list();
    seen = look();
  }

  /**
   * Whether a file was saved, added, deleted or made executable since the last call, or since the
   * beginning. A file that was only added is noticed within {@link #LOOKS_PER_LIST} calls.
   */
  boolean saved() throws IOException {
    if (++looks < LOOKS_PER_LIST && look().equals(seen)) {
      return false;
    }
    looks = 0;
    listed = files.list();
    Map<Path, List<Long>> now = look();
    boolean changed =
        Stream.concat(now.keySet().stream(), seen.keySet().stream())
            .anyMatch(
                file -> !Objects.equals(now.get(file), seen.get(file)) && !isIgnored.test(file));
    seen = now;
    return changed;
  }

  /** When the newest file was saved, in milliseconds since the epoch; 0 if there is none. */
  long newestMillis() {
    return seen.values().stream().mapToLong(file -> file.get(0)).max().orElse(0);
  }

  /** Says which files these are. */
  String words() {
    List<Path> files =
        seen.keySet().stream().map(file -> file.toAbsolutePath().normalize()).toList();
    Path directory =
        files.stream()
            .map(Path::getParent)
            .reduce(Directories::common)
            .orElse(Path.of("").toAbsolutePath());
    String names =
        files.stream()
            .limit(NAMED)
            .map(file -> directory.relativize(file).toString())
            .collect(Collectors.joining(", "));
    int more = files.size() - NAMED;
    return "watching %s%s in %s"
        .formatted(
            files.isEmpty() ? "nothing" : names,
            more > 0 ? " and " + more + " more" : "",
            directory);
  }

  private Map<Path, List<Long>> look() {
    Map<Path, List<Long>> found = new LinkedHashMap<>();
    for (Path file : listed) {
      try {
        long saved = Files.getLastModifiedTime(file).toMillis();
        found.put(file, List.of(saved, Files.size(file), Files.isExecutable(file) ? 1L : 0L));
      } catch (IOException e) {
        // The editor is replacing the file: the next look sees the new one.
      }
    }
    return found;
  }
}
