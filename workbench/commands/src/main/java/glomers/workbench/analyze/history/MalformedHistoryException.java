package glomers.workbench.analyze.history;

import glomers.workbench.text.Printable;

/** A stored history is malformed. The message names the file, the line and the error. */
public final class MalformedHistoryException extends Exception {
  private static final long serialVersionUID = 1L;

  /**
   * How much of an error is shown, in characters. Errors quote the file, which may hold anything.
   */
  private static final int MAX_PROBLEM = 400;

  MalformedHistoryException(String file, long line, String problem) {
    this(file + ":" + line, problem);
  }

  MalformedHistoryException(String file, String problem) {
    super(file + ": " + Printable.text(problem, MAX_PROBLEM));
  }
}
