package glomers.workbench.text;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;

/**
 * Writes files atomically. A file is either written completely or left unchanged, even if the disk
 * is full, this process is killed, or another process writes the same file. A replaced file keeps
 * its permissions, and a symbolic link stays a link. Exception messages are suitable for the user.
 */
public final class WholeFile {
  private WholeFile() {}

  /** A callback that produces the file's content. */
  public interface Content {
    void writeTo(Writer out) throws IOException;
  }

  private interface Filler {
    void fill(Path temporary) throws IOException;
  }

  /** Creates or replaces a text file. */
  public static void write(Path file, Content content) throws IOException {
    replace(
        file,
        temporary -> {
          try (Writer out = Files.newBufferedWriter(temporary)) {
            content.writeTo(out);
          }
        });
  }

  /** Creates or replaces a text file. */
  public static void write(Path file, String text) throws IOException {
    write(file, out -> out.write(text));
  }

  /**
   * Creates or replaces a file among the user's own, unless it has this content already. It also
   * deletes what a killed writer has left behind, so no other process may be writing the file.
   */
  public static void update(Path file, byte[] content) throws IOException {
    Files.deleteIfExists(temporary(target(file), 1));
    if (!Files.isRegularFile(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
      replace(file, temporary -> Files.write(temporary, content));
    }
  }

  private static void replace(Path file, Filler filler) throws IOException {
    try {
      Path target = target(file);
      // A rename would replace a device or a protected file, too.
      if (Files.exists(target) && !(Files.isRegularFile(target) && Files.isWritable(target))) {
        throw new IOException(
            Files.isRegularFile(target) ? "it is read-only" : "it is not a regular file");
      }
      Path temporary = TemporaryFiles.add(createTemporary(target));
      try {
        filler.fill(temporary);
        TemporaryFiles.keep(temporary);
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
      } catch (IOException e) {
        TemporaryFiles.delete(temporary);
        throw e;
      }
    } catch (IOException e) {
      throw new IOException(file + " can't be written: " + FileError.text(e), e);
    }
  }

  private static Path target(Path file) throws IOException {
    if (!Files.isSymbolicLink(file)) {
      return file;
    }
    return Files.notExists(file)
        ? target(file.resolveSibling(Files.readSymbolicLink(file)))
        : file.toRealPath();
  }

  /**
   * Creates a temporary file next to {@code file}, with a name that no other writer is using. It
   * begins as a copy, because that has the owner, the permissions and the other attributes.
   */
  private static Path createTemporary(Path file) throws IOException {
    for (int number = 1; ; number++) {
      try {
        return Files.exists(file)
            ? Files.copy(file, temporary(file, number), StandardCopyOption.COPY_ATTRIBUTES)
            : Files.createFile(temporary(file, number));
      } catch (FileAlreadyExistsException e) {
        // A file with this name exists, so try the next number.
      }
    }
  }

  private static Path temporary(Path file, int number) {
    return file.resolveSibling("." + file.getFileName() + ".glomers-part" + number);
  }
}
