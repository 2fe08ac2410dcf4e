package glomers.workbench.program;

/** Reports a directory without Java files. It may hold a program in another language. */
public final class NoSourceException extends ProgramException {
  private static final long serialVersionUID = 1L;

  NoSourceException(String message) {
    super(message);
  }
}
