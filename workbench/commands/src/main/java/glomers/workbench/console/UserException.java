package glomers.workbench.console;

import glomers.workbench.text.FileError;
import java.io.IOException;

/** An error that the user can correct. The user sees only its message. */
public sealed class UserException extends Exception permits NotSimulatedException {
  public static final int BAD_ARGUMENTS = 254;
  public static final int INTERNAL_ERROR = 255;
  private static final long serialVersionUID = 1L;

  private final int status;

  UserException(String message, int status) {
    super(message);
    this.status = status;
  }

  /** An error of the machine, such as a directory that can't be written. */
  public UserException(String message) {
    this(message, INTERNAL_ERROR);
  }

  /** An error of reading or writing; those of the workbench say in words what it is about. */
  public UserException(Exception e) {
    this(
        e instanceof IOException plain && e.getCause() == null
            ? "can't read or write a file: " + FileError.text(plain)
            : e.getMessage());
  }

  /** A bad argument that parsing the command line could not find. */
  public static UserException badArgument(String message) {
    return new UserException(message, BAD_ARGUMENTS);
  }

  /** The exit status. */
  public int status() {
    return status;
  }
}
