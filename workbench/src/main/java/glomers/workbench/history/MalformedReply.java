package glomers.workbench.history;

import glomers.workbench.text.Printable;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says in a few words what the real Maelstrom says of a malformed reply in many lines: what it
 * sent, the schema of the reply, the reply, and the errors by key.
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

  /** The request's type, the reply and the reason, from an exception in the log. */
  public static String describe(String trace) {
    Stream<String> lines = trace.lines().takeWhile(it -> !it.matches("(See doc|\tat ).*"));
    String error = lines.map(String::strip).collect(Collectors.joining(" "));
    Matcher request = REQUEST.matcher(error);
    Matcher text = TEXT.matcher(error);
    if (!request.find() || !text.find()) {
      return error;
    }
    String reply = Printable.text(text.group(1).strip(), 300);
    String words = words(error, request.group(2) + "_ok").orElseThrow();
    return "%s answered %s with %s: %s, because of %s"
        .formatted(request.group(1), request.group(2), words, reply, text.group(2).strip());
  }

  /**
   * What a node replied with.
   *
   * @param error the error of an operation
   * @param expected the type of a right reply
   * @return empty if the error is another one
   */
  static Optional<String> words(String error, String expected) {
    Matcher text = TEXT.matcher(error);
    if (!text.find()) {
      return Optional.empty();
    }
    Matcher found = TYPE.matcher(text.group(1));
    String type = found.find() ? found.group(1) : "";
    if (!type.equals(expected)) {
      String which = type.isEmpty() ? "without a type" : "of the type " + type;
      return Optional.of("a message " + which + ", and not " + expected);
    }
    String errors =
        ERROR
            .matcher(text.group(2))
            .results()
            .map(MalformedReply::words)
            .collect(Collectors.joining(" and "));
    return Optional.of(
        "a "
            + type
            + " that "
            + (errors.isEmpty() ? "" : errors + ", which ")
            + "Maelstrom refuses");
  }

  private static String words(MatchResult error) {
    String key = "\"" + error.group(1) + "\"";
    return switch (error.group(2)) {
      case "missing-required-key" -> "has no " + key;
      case "disallowed-key" -> "has the key " + key;
      default -> "has a wrong " + key;
    };
  }
}
