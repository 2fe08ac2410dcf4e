package glomers.workbench.cli;

/**
 * An error in a command's arguments. The user sees its message, and how to get the command's help.
 */
final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UsageException(String message) {
    super(message);
  }
}
