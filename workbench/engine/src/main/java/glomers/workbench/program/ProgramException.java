package glomers.workbench.program;

/** A program that can't be used as it is. The message says why, for its author. */
public sealed class ProgramException extends Exception
    permits NoSourceException, RefusedSourceException {
  private static final long serialVersionUID = 1L;

  public ProgramException(String message) {
    super(message);
  }
}
