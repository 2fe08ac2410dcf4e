package glomers.workbench.finding;

import glomers.workbench.text.Printable;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An observation in a test that the verdict alone does not show. Immutable.
 *
 * @param what its kind, with all that follows from it
 * @param node the node that it is about, if there is a single one
 * @param message a description for people
 * @param locations the lines of the program's source that the message names
 * @param value the broadcast value that it is about, if there is one
 * @param excuse the delay that would explain it
 * @param error what tells the program's error from other errors; empty if it names none
 * @param subject identifies the messages that it is about, so that they can be shown
 */
public record Finding(
    FindingKind what,
    Optional<String> node,
    String message,
    List<SourceLocation> locations,
    OptionalLong value,
    Excuse excuse,
    String error,
    Subject subject) {
  /** The messages that a finding is about. */
  public sealed interface Subject permits Reads, Storm {}

  /**
   * Reads on the finding's node; none if the finding does not identify its messages.
   *
   * @param times when each read was invoked, in nanoseconds since the operations began
   * @param repeated a value that the first of these reads lists twice
   */
  public record Reads(List<Long> times, OptionalLong repeated) implements Subject {}

  /**
   * The maximum length of a message, in characters. It is limited because a message may quote a
   * node's output.
   */
  private static final int MAX_CHARS = 4000;

  public Finding {
    message = Printable.text(message, MAX_CHARS);
  }

  /** A finding that names no error of the program. */
  public Finding(FindingKind what, Optional<String> node, Located message, Excuse excuse) {
    Reads none = new Reads(List.of(), OptionalLong.empty());
    this(what, node, message.text(), message.locations(), OptionalLong.empty(), excuse, "", none);
  }

  /** A finding with the excuse that its kind has. */
  public Finding(FindingKind what, Optional<String> node, Located message) {
    this(what, node, message, what.excuse());
  }

  public Finding(FindingKind what, Optional<String> node, String message, Excuse excuse) {
    this(what, node, Located.of(message), excuse);
  }

  public Finding(FindingKind what, Optional<String> node, String message) {
    this(what, node, message, what.excuse());
  }

  /** A finding that is about no single node. */
  public Finding(FindingKind what, String message) {
    this(what, Optional.empty(), message);
  }

  /** The same finding about an error of the program: it is alike only if the error is. */
  public Finding withError(String error) {
    return new Finding(what, node, message, locations, value, excuse, error, subject);
  }

  public Finding withKind(FindingKind what) {
    return new Finding(what, node, message, locations, value, excuse, error, subject);
  }

  public Finding withMessage(String message) {
    return new Finding(what, node, message, locations, value, excuse, error, subject);
  }

  /** The same finding, with its cause on a line of its own. */
  public Finding withCause(Located cause) {
    Located text = Located.of(located(), "\n", cause);
    return new Finding(what, node, text.text(), text.locations(), value, excuse, error, subject);
  }

  public Finding withValue(long value) {
    return new Finding(
        what, node, message, locations, OptionalLong.of(value), excuse, error, subject);
  }

  public Finding about(Subject subject) {
    return new Finding(what, node, message, locations, value, excuse, error, subject);
  }

  /** Returns the same finding without the advice on a storm. */
  public Finding withoutAdvice() {
    return subject instanceof Storm storm ? withMessage(storm.facts()) : this;
  }

  /** The identifier of its kind, such as {@code held-back}. */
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

  /** Returns its message with its locations. */
  public Located located() {
    return new Located(message, locations);
  }

  /** Whether it makes a strict test invalid. */
  public boolean isAgainstProgram() {
    return !has(FindingKind.Trait.NOTE) && !has(FindingKind.Trait.UNKNOWN);
  }

  /** What findings must have in common to be said once for all their nodes. */
  public record Likeness(FindingKind what, String detail) {}

  /** What it has in common with the same finding of other nodes. */
  public Likeness likeness() {
    return new Likeness(what, node.isPresent() ? error : message);
  }
}
