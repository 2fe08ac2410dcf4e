package glomers.workbench.workload;

import glomers.common.protocol.Unreadable;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.message.Packet;
import java.util.Optional;

/**
 * Checks a reply that is not an error. It must have the expected type and, as in Maelstrom, no
 * unknown keys in its body. Only {@code init_ok} may have further keys. Thread-safe.
 */
public final class AnswerCheck {
  private AnswerCheck() {}

  /**
   * An error in a reply. Immutable.
   *
   * @param text a description for people that follows the node's name
   */
  public record Violation(FindingKind kind, String text) {}

  /**
   * Checks a reply.
   *
   * @param request the type of the request
   * @return the first error; empty if there is none
   */
  public static Optional<Violation> check(String request, Packet answer) {
    String expected = request + "_ok";
    if (!answer.type().equals(expected)) {
      String type =
          answer.type().isEmpty() ? "without a type" : "of type \"" + answer.type() + "\"";
      return violation(
          FindingKind.WRONG_REPLY_TYPE,
          "answered %s with a message %s (expected \"%s\"): %s",
          request,
          type,
          expected,
          answer.bodyText());
    }
    // Avoids decoding a long list.
    boolean hasValues = request.equals("read") && answer.values().isPresent();
    if (!hasValues && answer.body() instanceof Unreadable unreadable) {
      return violation(
          request.equals("read") ? FindingKind.READ_WITHOUT_MESSAGES : FindingKind.MALFORMED_REPLY,
          "answered %s with a malformed %s (%s): %s",
          request,
          expected,
          unreadable.problem().text(),
          answer.bodyText());
    }
    return request.equals("init") ? Optional.empty() : furtherKey(request, expected, answer);
  }

  /**
   * The error in a reply of a node that has no value yet. It may leave out an empty list of {@code
   * messages}, and nothing else.
   */
  static Violation beforeFirstValue(Violation found, Packet answer) {
    boolean isLeftOut =
        found.kind == FindingKind.READ_WITHOUT_MESSAGES
            && !answer.hasMessages()
            && answer.bodyKey().isEmpty();
    return isLeftOut
        ? new Violation(
            FindingKind.MESSAGES_LEFT_OUT,
            "had shown no values yet when it sent a read_ok without a \"messages\" field (in Go, omitempty"
                + " causes this). Maelstrom treats the result of such a read as unknown, so the"
                + " test can still pass. The reply was "
                + answer.bodyText())
        : found;
  }

  private static Optional<Violation> furtherKey(String request, String expected, Packet answer) {
    boolean strayMessages = answer.hasMessages() && !request.equals("read");
    Optional<String> key = strayMessages ? Optional.of("messages") : answer.bodyKey();
    if (key.isPresent()) {
      return violation(
          FindingKind.MALFORMED_REPLY,
          "answered %s with a %s that has the extra key \"%s\", which Maelstrom rejects: %s",
          request,
          expected,
          key.get(),
          answer.bodyText());
    }
    return answer.hasOddMsgId()
        ? violation(
            FindingKind.MALFORMED_REPLY,
            "answered %s with a %s whose msg_id is not a whole number, which Maelstrom rejects: %s",
            request,
            expected,
            answer.bodyText())
        : Optional.empty();
  }

  private static Optional<Violation> violation(FindingKind kind, String format, Object... args) {
    return Optional.of(new Violation(kind, String.format(format, args)));
  }
}
