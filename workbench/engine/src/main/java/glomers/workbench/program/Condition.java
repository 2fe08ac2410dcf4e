package glomers.workbench.program;

import glomers.workbench.finding.SourceLocation;

/**
 * Something in a program's source that decides which code runs next. Immutable.
 *
 * @param id its index among the program's conditions, which tells equal texts on one line apart
 * @param text the source text to quote, on one line
 */
public record Condition(int id, SourceLocation location, Kind kind, String text) {
  /** How the text relates to the outcome that the running code reports. */
  public enum Kind {
    /** One operand, such as {@code n > 0} in {@code n > 0 && !done}. */
    OPERAND,
    /** The same, but the text has a {@code !}, and the code reports the value without it. */
    NEGATED,
    /** A switch that takes a case with labels. */
    CASE,
    /** A switch that takes its default, or no case. Its text does not show which value it got. */
    DEFAULT
  }

  /** Whether this is the choice of a switch. */
  public boolean isCase() {
    return kind == Kind.CASE || kind == Kind.DEFAULT;
  }
}
