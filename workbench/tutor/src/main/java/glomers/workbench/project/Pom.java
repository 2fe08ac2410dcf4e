package glomers.workbench.project;

import glomers.workbench.program.JavaProject;
import glomers.workbench.program.ProgramException;
import glomers.workbench.text.FileError;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** The text of a learner's POM, with the encoding in which it must be saved again. Immutable. */
record Pom(String text, Charset encoding) {
  /**
   * Reads a project's POM.
   *
   * @throws ProgramException if it can't be read, or is not well-formed
   */
  static Pom of(JavaProject project) throws ProgramException {
    Path file = project.directory().resolve("pom.xml");
    try {
      Charset encoding = project.pomEncoding();
      return new Pom(Files.readString(file, encoding), encoding);
    } catch (IOException e) {
      throw new ProgramException(file + " can't be read: " + FileError.whyUnreadable(file, e));
    }
  }

  /** Encodes an edited text. A character that the encoding lacks becomes an XML reference. */
  byte[] encode(String edited) {
    CharsetEncoder encoder = encoding.newEncoder();
    return edited
        .codePoints()
        .mapToObj(Character::toString)
        .map(it -> encoder.canEncode(it) ? it : "&#" + it.codePointAt(0) + ";")
        .collect(Collectors.joining())
        .getBytes(encoding);
  }
}
