package glomers.workbench.instrumentation;

/** The kind of access that the program performs at a {@link Site}. */
public enum AccessKind {
  CALL,
  LOCK,
  READ,
  WRITE,
  /** The read that precedes an {@link #INCREMENT} or an {@link #INCREMENT_AND_USE}. */
  READ_TO_INCREMENT,
  /**
   * A write to a non-volatile instance field by {@code ++}, {@code --} or any compound assignment,
   * such as {@code *=}, where the value of the expression is discarded.
   */
  INCREMENT,
  /** Like {@link #INCREMENT}, but the expression's value is used, as in {@code id = next++}. */
  INCREMENT_AND_USE,
  /** A constructor's write to a field of its own object, which is assumed not to be shared yet. */
  INITIALIZE,
  READ_ELEMENT,
  WRITE_ELEMENT;

  /** Whether this access writes a field or an array element. */
  public boolean writes() {
    return switch (this) {
      case WRITE, INCREMENT, INCREMENT_AND_USE, INITIALIZE, WRITE_ELEMENT -> true;
      default -> false;
    };
  }
}
