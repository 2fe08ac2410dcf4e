package glomers.workbench.finding;

import glomers.workbench.text.Printable;
import java.util.List;
import java.util.Optional;

/**
 * An observation in a test that the verdict alone does not show. Immutable.
 *
 * @param what its kind, with all that follows from it
 * @param node the node that it is about, if there is a single one
 * @param message a description for people
 * @param excuse the delay that would explain it
 */
public record Finding(FindingKind what, Optional<String> node, String message, Excuse excuse) {
  /**
   * The maximum length of a message, in characters. It is limited because a message may quote a
   * node's output.
   */
  private static final int MAX_CHARS = 4000;

  /** Stands between a node's first exception and the number of its others. */
  public static final String MORE_THROWN = "; its code threw ";

  public Finding {
    message = Printable.text(message, MAX_CHARS);
  }

  /** A finding with the excuse that its kind has. */
  public Finding(FindingKind what, Optional<String> node, String message) {
    this(what, node, message, what.excuse());
  }

  /** A finding that is about no single node. */
  public Finding(FindingKind what, String message) {
    this(what, Optional.empty(), message);
  }

  /** The identifier of its kind, such as {@code not-flushed}. */
  public String kind() {
    return what.toString();
  }

  /** Whether it has the identifier of a kind. */
  public boolean is(FindingKind kind) {
    return kind().equals(kind.toString());
  }

  public boolean has(FindingKind.Trait trait) {
    return what.has(trait);
  }

  /** Whether it makes a strict test invalid. */
  public boolean isAgainstProgram() {
    return !has(FindingKind.Trait.NOTE) && !has(FindingKind.Trait.UNKNOWN);
  }

  /**
   * What it has in common with the same finding of other nodes. For an exception or a death, that
   * includes the error and its line, but not how many more exceptions followed.
   */
  public Object likeness() {
    boolean hasError = is(FindingKind.EXCEPTION) || is(FindingKind.NODE_DIED);
    String error = hasError ? Phrases.wordsAndPlace(message.split(MORE_THROWN, 2)[0]) : "";
    return node.isPresent() ? List.of(what, error) : this;
  }
}
