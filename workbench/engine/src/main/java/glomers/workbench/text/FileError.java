package glomers.workbench.text;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Turns file I/O errors into messages for the user. */
public final class FileError {
  private FileError() {}

  /** Describes an I/O error, adding a reason when the exception's message is only a file name. */
  public static String text(IOException e) {
    return switch (e) {
      case AccessDeniedException denied -> "permission denied for " + denied.getFile();
      case NoSuchFileException missing -> missing.getFile() + " does not exist";
      case CharacterCodingException _ -> "it is not valid UTF-8. Save it as UTF-8";
      default -> e.getMessage() == null ? e.toString() : e.getMessage();
    };
  }

  /** Returns the reason why a file can't be read, as a clause such as "it is a directory". */
  public static String whyUnreadable(Path file, IOException e) {
    if (Files.notExists(file)) {
      return "it does not exist";
    }
    if (Files.isDirectory(file)) {
      return "it is a directory";
    }
    return Files.isReadable(file) ? text(e) : "permission denied";
  }
}
