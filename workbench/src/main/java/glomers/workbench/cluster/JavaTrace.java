package glomers.workbench.cluster;

import glomers.workbench.guard.ProgramFrames;
import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait.Line;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The stack trace of a Java exception in a log. Immutable.
 *
 * @param lines the rest of the log, below the line that names the exception
 */
public record JavaTrace(List<String> lines) {
  private static final Pattern FRAME =
      Pattern.compile("\\s+at (?:.*/)?([\\w.$]+)\\.([\\w$<>]+)\\((.+?)(?::(\\d+))?\\)");

  /** The first line of an exception. The package tells it from a further line of a message. */
  private static final Pattern EXCEPTION =
      Pattern.compile("Exception in thread .*|\\w+\\.[\\w.$]*(Error|Exception)\\b.*");

  /** How many further lines an exception's message may have. */
  private static final int MOST_IN_MESSAGE = 20;

  /** The innermost line of the program's source. */
  Optional<String> place() {
    List<StackTraceElement> frames = new ArrayList<>();
    for (String line : lines) {
      Matcher frame = FRAME.matcher(line);
      if (!frame.matches()) {
        break;
      }
      int number = frame.group(4) == null ? -1 : Integer.parseInt(frame.group(4));
      frames.add(new StackTraceElement(frame.group(1), frame.group(2), frame.group(3), number));
    }
    return ProgramFrames.line(frames.toArray(StackTraceElement[]::new));
  }

  /** The last cause, such as {@code NullPointerException at Node.java:12}. */
  public Optional<String> cause() {
    Optional<String> name = Optional.empty();
    Optional<String> place = Optional.empty();
    int messageEnd = MOST_IN_MESSAGE;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      Optional<Matcher> cause = Languages.JAVA.match(Line.CAUSE, line);
      if (cause.isPresent()) {
        name = Language.group(cause.get(), "name");
        place = Optional.empty();
        messageEnd = i + MOST_IN_MESSAGE;
      } else if (i < messageEnd && FRAME.matcher(line).matches()) {
        place = new JavaTrace(lines.subList(i, lines.size())).place();
        messageEnd = i;
      } else if (!line.matches("\\s.*") && (i >= messageEnd || EXCEPTION.matcher(line).matches())) {
        break;
      }
    }
    String at = place.map(line -> " at " + line).orElse("");
    return name.map(it -> it + at);
  }
}
