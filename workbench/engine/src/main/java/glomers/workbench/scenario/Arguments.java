package glomers.workbench.scenario;

/** Checks arguments. */
public final class Arguments {
  private Arguments() {}

  /**
   * Requires that a condition holds.
   *
   * @param message says what must be so; it has the arguments in place of {@code %s}
   * @throws IllegalArgumentException if it does not hold
   */
  public static void require(boolean condition, String message, Object... args) {
    if (!condition) {
      throw new IllegalArgumentException(args.length == 0 ? message : message.formatted(args));
    }
  }
}
