package glomers.workbench.console;

/**
 * An error in a command's arguments. The user sees its message, and how to get the command's help.
 */
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UsageException(String message) {
    super(message);
  }
}
