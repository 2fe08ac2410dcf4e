package glomers.workbench.explore;

/**
 * Thrown when an exploration cannot continue, because the program's code failed or a node behaved
 * differently when given the same inputs again.
 */
final class GivenUpException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  GivenUpException(String reason) {
    super(reason);
  }
}
