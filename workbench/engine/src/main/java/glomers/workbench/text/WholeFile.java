package glomers.workbench.text;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Writes files atomically. A file is either written completely or left unchanged, even if the disk
 * is full, this process is killed, or another process writes the same file.
 */
public final class WholeFile {
  private WholeFile() {}

  /** A callback that produces the file's content. */
  public interface Content {
    void writeTo(Writer out) throws IOException;
  }

  /** Creates or replaces a file atomically. Exception messages are suitable for the user. */
  public static void write(Path file, Content content) throws IOException {
    Path temporary = TemporaryFiles.add(createTemporary(file));
    try {
      try (Writer out = Files.newBufferedWriter(temporary)) {
        content.writeTo(out);
      }
      TemporaryFiles.keep(temporary);
      Files.move(
          temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      TemporaryFiles.delete(temporary);
      throw failed(file, e);
    }
  }

  /** Creates a temporary file next to {@code file}, with a name that no other writer is using. */
  private static Path createTemporary(Path file) throws IOException {
    for (int number = 1; ; number++) {
      try {
        return Files.createFile(file.resolveSibling(file.getFileName() + ".part" + number));
      } catch (FileAlreadyExistsException e) {
        // A file with this name exists, so try the next number.
      } catch (IOException e) {
        throw failed(file, e);
      }
    }
  }

  private static IOException failed(Path file, IOException e) {
    return new IOException(file + " can't be written: " + FileError.text(e), e);
  }

  /** Writes or replaces a file, as {@link #write(Path, Content)} does. */
  public static void write(Path file, String text) throws IOException {
    write(file, out -> out.write(text));
  }
}
