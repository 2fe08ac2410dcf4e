package glomers.workbench.history;

import glomers.workbench.text.Printable;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Summarises Maelstrom's error message about a malformed reply. The original takes many lines to
 * list the request, the expected schema, the reply and the error for each key.
 */
public final class MalformedReply {
  private static final Pattern TEXT =
      Pattern.compile(
          "Malformed RPC response.*but instead received(.*)This is malformed because:(.*)",
          Pattern.DOTALL);

  private static final Pattern TYPE = Pattern.compile(":type \"([^\"]*)\"");

  private static final Pattern ERROR =
      Pattern.compile("[{,]\\s*:([\\w-]+) (missing-required-key|disallowed-key|\\(not)");

  private static final Pattern REQUEST = Pattern.compile("sent node (\\S+) .*?" + TYPE);

  private MalformedReply() {}

  /**
   * Condenses a logged exception into one line that gives the node, the request type, the reply and
   * the reason why the reply is malformed.
   */
  public static String describe(String stackTrace) {
    Stream<String> lines = stackTrace.lines().takeWhile(it -> !it.matches("(See doc|\tat ).*"));
    String error = lines.map(String::strip).collect(Collectors.joining(" "));
    Matcher request = REQUEST.matcher(error);
    Matcher text = TEXT.matcher(error);
    if (!request.find() || !text.find()) {
      return error;
    }
    String reply = Printable.text(text.group(1).strip(), 300);
    String description = words(error, request.group(2) + "_ok").orElseThrow();
    return "%s answered %s with %s. The reply was %s, and Maelstrom reported %s"
        .formatted(request.group(1), request.group(2), description, reply, text.group(2).strip());
  }

  /**
   * Describes a malformed reply in a noun phrase, such as "a read_ok that Maelstrom rejects".
   *
   * @param error the error text of an operation
   * @param expectedType the message type of a correct reply
   * @return the description; empty if the error is not about a malformed reply
   */
  static Optional<String> words(String error, String expectedType) {
    Matcher text = TEXT.matcher(error);
    if (!text.find()) {
      return Optional.empty();
    }
    Matcher found = TYPE.matcher(text.group(1));
    String type = found.find() ? found.group(1) : "";
    if (!type.equals(expectedType)) {
      String which = type.isEmpty() ? "without a type" : "of type \"" + type + '"';
      return Optional.of("a message " + which + " (expected \"" + expectedType + "\")");
    }
    String errors =
        ERROR
            .matcher(text.group(2))
            .results()
            .map(MalformedReply::describeKeyError)
            .collect(Collectors.joining(" and "));
    return Optional.of(
        "a "
            + type
            + " that Maelstrom rejects"
            + (errors.isEmpty() ? "" : " because it " + errors));
  }

  private static String describeKeyError(MatchResult error) {
    String key = "\"" + error.group(1) + "\"";
    return switch (error.group(2)) {
      case "missing-required-key" -> "lacks the key " + key;
      case "disallowed-key" -> "has the unexpected key " + key;
      default -> "has an invalid value for " + key;
    };
  }
}
