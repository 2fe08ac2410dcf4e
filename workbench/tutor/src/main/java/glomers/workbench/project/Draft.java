package glomers.workbench.project;

import glomers.workbench.text.TemporaryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A hidden directory in which a project is written, so that it appears whole even if this process
 * is killed.
 *
 * @param target the project's directory
 */
record Draft(Path path, Path target) implements AutoCloseable {
  /** Matches the name of the directory around a draft. Its group is the id of the process. */
  static final Pattern NAME = Pattern.compile("\\.glomers-draft-(\\d{1,18})-\\d+");

  /** Creates a draft on the target's file system, and deletes those of killed processes there. */
  static Draft of(Path target) throws IOException {
    Path home =
        Files.exists(target)
            ? target
            : Files.createDirectories(target.toAbsolutePath().getParent());
    for (Path entry : entries(home)) {
      Matcher name = NAME.matcher(entry.getFileName().toString());
      if (name.matches() && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty()) {
        TemporaryFiles.delete(entry);
      }
    }
    // A temporary directory is private, so the draft is another one inside it.
    Path outer =
        Files.createTempDirectory(home, ".glomers-draft-" + ProcessHandle.current().pid() + "-");
    return new Draft(Files.createDirectory(outer.resolve("project")), target);
  }

  /**
   * Renames the draft. A target that exists may be a shell's directory, so it stays, and gets the
   * entries instead. The POM is last, because it makes a directory a project.
   */
  void publish() throws IOException {
    if (!Files.exists(target)) {
      Files.move(path, target);
      return;
    }
    for (Path entry : entries(path)) {
      Files.move(entry, target.resolve(entry.getFileName()));
    }
  }

  private static List<Path> entries(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.sorted(Comparator.comparing(it -> it.endsWith("pom.xml"))).toList();
    }
  }

  @Override
  public void close() {
    TemporaryFiles.delete(path.getParent());
  }
}
