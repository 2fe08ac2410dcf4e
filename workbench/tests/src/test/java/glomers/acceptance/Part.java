package glomers.acceptance;

import glomers.workbench.program.OurProgram;
import java.nio.file.Path;
import java.util.List;

/**
 * A part of the workbook: a directory with the script that runs it.
 *
 * @param directory the absolute path of the directory, such as {@code part-3a}
 */
record Part(Path directory) {
  static final Path HOME = Path.of("../..").toAbsolutePath().normalize();

  private static final String PREFIX = "part-";

  /** All parts. A learner's copy of one is not a part. */
  static List<Part> all() {
    return OurProgram.PARTS.stream().map(part -> new Part(HOME.resolve(part.source()))).toList();
  }

  /** The part's challenge, such as {@code 3a}. */
  String name() {
    return directoryName().substring(PREFIX.length());
  }

  String directoryName() {
    return directory.getFileName().toString();
  }

  /** The file for Maelstrom's flag {@code --bin}. */
  Path script() {
    return directory.resolve("node");
  }

  @Override
  public String toString() {
    return name();
  }
}
