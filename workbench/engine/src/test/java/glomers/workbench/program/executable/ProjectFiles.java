package glomers.workbench.program.executable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;

/** Makes the files of a project, each saved at a given second. */
public record ProjectFiles(Path directory) {
  private static final int HEADER = 64;

  /** A file that begins as compiled programs do. */
  public Path program(String name, int second) throws IOException {
    Path file = file(name, second, "");
    byte[] header = new byte[HEADER];
    System.arraycopy(new byte[] {0x7f, 'E', 'L', 'F'}, 0, header, 0, 4);
    Files.write(file, header);
    return saved(file, second);
  }

  public Path file(String name, int second, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    return saved(file, second);
  }

  static Path saved(Path file, int second) throws IOException {
    return Files.setLastModifiedTime(file, FileTime.fromMillis(second * 1000L));
  }
}
