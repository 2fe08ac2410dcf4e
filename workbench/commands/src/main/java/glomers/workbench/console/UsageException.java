package glomers.workbench.console;

import java.util.function.Supplier;

/**
 * An error in a command's arguments. The user sees its message, and how to get the command's help.
 */
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UsageException(String message) {
    super(message);
  }

  /** Runs code that checks the user's arguments, and turns its refusal into this exception. */
  public static <T> T checking(Supplier<T> code) {
    try {
      return code.get();
    } catch (IllegalArgumentException e) {
      throw new UsageException(e.getMessage());
    }
  }
}
