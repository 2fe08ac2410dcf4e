package glomers.workbench.report;

import glomers.workbench.text.Directories;
import glomers.workbench.text.WholeFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Map;

/**
 * The directory of one test: {@code store/<name>/<time>/}. Once the test has ended, three symbolic
 * links lead to it: {@code store/<name>/latest}, {@code store/latest}, and, as in Maelstrom, {@code
 * store/broadcast/latest}, unless that leads to a test of a program named {@code broadcast}.
 * Immutable.
 *
 * @param root the whole store
 * @param directory the directory of the test
 */
public record Store(Path root, Path directory) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'");

  /** Maelstrom's name for all these tests. */
  private static final String WORKLOAD = "broadcast";

  /**
   * Creates the directory.
   *
   * @throws IOException if that fails; its message is fit for the user
   */
  public static Store create(Path root, String name) throws IOException {
    Path directory = createDirectory(root, name);
    try {
      Files.createDirectory(directory.resolve("node-logs"));
    } catch (IOException e) {
      throw unwritable(root, e);
    }
    return new Store(root, directory);
  }

  /**
   * Creates the directory of a comparison: {@code store/comparison/<time>/}, with the link {@code
   * store/comparison/latest}.
   *
   * @return the file of the page in it
   * @throws IOException if that fails; its message is fit for the user
   */
  public static Path createComparison(Path root) throws IOException {
    Path directory = createDirectory(root, "comparison");
    link(directory.resolveSibling("latest"), directory.getFileName());
    return directory.resolve("comparison.html");
  }

  private static Path createDirectory(Path root, String name) throws IOException {
    Path parent = root.resolve(name);
    try {
      Files.createDirectories(parent);
      String time = TIME.format(ZonedDateTime.now(ZoneOffset.UTC));
      return createFree(parent, time);
    } catch (IOException e) {
      throw unwritable(root, e);
    }
  }

  private static IOException unwritable(Path root, IOException e) {
    return new IOException(
        "can't save the results in '%s': %s. To choose another directory, use --store DIR if the command supports it."
            .formatted(root, why(root, e)),
        e);
  }

  /** Makes the links point to this test, when it has ended. */
  public void makeLatest() {
    link(directory.resolveSibling("latest"), directory.getFileName());
    link(root.resolve("latest"), root.relativize(directory));
    Path ofWorkload = root.resolve(WORKLOAD);
    Path latest = ofWorkload.resolve("latest");
    if (!leadsToSibling(latest)) {
      link(latest, ofWorkload.relativize(directory));
    }
  }

  private static boolean leadsToSibling(Path link) {
    try {
      return Files.readSymbolicLink(link).getNameCount() == 1;
    } catch (IOException | UnsupportedOperationException e) {
      return false; // there is none
    }
  }

  /** Deletes the directory, if the test could not start. */
  public void discard() throws IOException {
    Directories.delete(directory);
  }

  /** The directory of the nodes' STDERR. */
  public Path nodeLogs() {
    return directory.resolve("node-logs");
  }

  /** The file of the history. */
  public Path history() {
    return directory.resolve("history.jsonl");
  }

  /** The file of messages and their fates. */
  public Path messages() {
    return directory.resolve("messages.jsonl");
  }

  /** The picture of how a value spread. */
  public Path picture() {
    return directory.resolve("messages.svg");
  }

  /** The picture of how a value spread in the smallest failing scenario. */
  public Path shrunkPicture() {
    return directory.resolve("shrunk-messages.svg");
  }

  /** The page that shows the run. */
  public Path report() {
    return directory.resolve("report.html");
  }

  /** The page that shows the run of the smallest failing scenario. */
  public Path shrunkReport() {
    return directory.resolve("shrunk.html");
  }

  /** The file of the smallest failing scenario. */
  public Path shrunk() {
    return directory.resolve("shrunk.json");
  }

  /** The file of the messages of that scenario and their fates. */
  public Path shrunkMessages() {
    return directory.resolve("shrunk-messages.jsonl");
  }

  /** Writes a results map, as {@code results.json} and as {@code results.edn}. */
  public void writeResults(Map<String, Object> results) throws IOException {
    WholeFile.write(directory.resolve("results.json"), Results.json(results) + "\n");
    WholeFile.write(directory.resolve("results.edn"), EdnPrinter.print(results) + "\n");
  }

  private static String why(Path root, IOException e) {
    Path there = root.toAbsolutePath().normalize();
    while (there.getParent() != null && !Files.exists(there)) {
      there = there.getParent();
    }
    if (!Files.isDirectory(there)) {
      return there + " is a file";
    }
    if (!Files.isWritable(there)) {
      return "you don't have permission to write to " + there;
    }
    boolean said = e instanceof FileSystemException system && system.getReason() != null;
    return said ? ((FileSystemException) e).getReason() : "can't create a directory in " + there;
  }

  /**
   * Another run may start at the same instant, so only creating a directory shows that its name was
   * free.
   */
  private static Path createFree(Path parent, String time) throws IOException {
    for (int i = 0; ; i++) {
      try {
        return Files.createDirectory(parent.resolve(i == 0 ? time : time + "-" + i));
      } catch (FileAlreadyExistsException _) {
        // Try the next name.
      }
    }
  }

  private static void link(Path link, Path target) {
    if (Files.exists(link) && !Files.isSymbolicLink(link)) {
      return; // it is the user's own file
    }
    try {
      Files.createDirectories(link.getParent());
      Path fresh = link.resolveSibling(link.getFileName() + "." + ProcessHandle.current().pid());
      Files.deleteIfExists(fresh);
      Files.createSymbolicLink(fresh, target);
      Files.move(fresh, link, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException | UnsupportedOperationException e) {
      // A file system without links: the last lines of the output name the directory.
    }
  }
}
