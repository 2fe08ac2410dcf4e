package glomers.workbench.diagnosis;

import glomers.common.protocol.MalformedMessageException;
import glomers.workbench.finding.Phrases;
import glomers.workbench.message.Packet;
import glomers.workbench.program.executable.ProgramFile;
import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait.Interpreter;
import glomers.workbench.program.language.Trait.Line;
import glomers.workbench.program.language.Trait.Topic;
import glomers.workbench.text.Printable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Quotes the end of a node's STDERR, after what it shows of why the node failed. */
public final class LastWords {
  /** A place in a file. */
  private static final Pattern PLACE = Pattern.compile(".*[^:]:\\d+.*");

  /** What the usual libraries log for each message; %s stands for the verbs. */
  private static final String MESSAGE = "(?i)[-\\d/:.TZ ]*(%s) \\W.*";

  /** How a shell says that a relative path leads nowhere; bash makes some of the paths absolute. */
  private static final Pattern SHELL_ELSEWHERE =
      Pattern.compile(
          ".*: ((?!/)|%s/)\\S+: No such file or directory|.*: (?!/)\\S*/\\S*: not found|.*: can't cd to (?!/).*"
              .formatted(Pattern.quote(Path.of(System.getProperty("java.io.tmpdir")).toString())));

  /** What Ctrl-C causes: an interrupt, a closed STDOUT, or a STDIN that has ended. */
  private static final Pattern STOP =
      Pattern.compile(
          "InterruptedException|after (interpreter )?shutdown|EOFException"
              + "|(EOFError|: EOF)$|EOF when reading|column:? 0\\b|\\(char 0\\)|: 0 bytes read|No line found"
              + "|(?i:broken ?pipe|stream closed|pipe closed)|EPIPE|on closed file|file already closed");

  private static final int LINES = 5;
  private static final int LINE_CHARS = 300;

  /** An error that more lines follow was not the last thing that happened. */
  private static final int MOST_AFTER_ERROR = 20;

  private LastWords() {}

  /** Sentences that are safe to print. Nothing may follow them on the same line. */
  public static String of(Path program, Stderr stderr) {
    Optional<Language> language = Language.of(program);
    return Phrases.sentences(
        ProgramFile.namesNoInterpreter(program)
            ? runByShell(language.orElse(Languages.PYTHON))
            : "",
        of(stderr, language));
  }

  /** The same if the program's file is not known. */
  public static String of(Stderr stderr, Optional<Language> language) {
    List<String> quoted = quoted(stderr, (lines, i) -> Languages.is(Line.ERROR, lines.get(i)));
    return Phrases.sentences(
        relativePath(stderr, language),
        stderr.first(Line.UNHANDLED).map(LastWords::unhandled).orElse(""),
        quoted.isEmpty()
            ? "It wrote nothing on STDERR."
            : "The last it wrote on STDERR:\n  " + String.join("\n  ", quoted));
  }

  private static String runByShell(Language language) {
    String advice = " For %s, write #!/usr/bin/env %s.";
    return "Its first line does not begin with #!, so a shell ran it."
        + language
            .get(Interpreter.class)
            .map(one -> advice.formatted(language, one.name()))
            .orElse("");
  }

  private static String relativePath(Stderr stderr, Optional<Language> language) {
    boolean inShell = stderr.lines().stream().anyMatch(SHELL_ELSEWHERE.asMatchPredicate());
    if (!inShell && stderr.first(Line.ELSEWHERE).isEmpty()) {
      return "";
    }
    return "Nodes start in the temporary directory, as in Maelstrom, so a relative path does not lead"
        + " to the program's own files. "
        + language
            .filter(known -> !inShell)
            .flatMap(known -> known.advice(Topic.OWN_DIRECTORY))
            .map(name -> "Begin it with their directory: " + name + ".")
            .orElse("In a script, cd \"$(dirname \"$0\")\" goes to them first.");
  }

  private static String unhandled(Stderr.Event event) {
    try {
      Packet packet = Packet.parse(event.line().group("message").getBytes(StandardCharsets.UTF_8));
      String type = packet.type();
      return packet.inReplyTo().orElse(0) == 0 && type.endsWith("_ok")
          ? "It got a reply to a message without a msg_id, which nobody should answer: "
              + type
              + "."
          : "It has no handler for " + type + ", so its library ended it.";
    } catch (MalformedMessageException e) {
      return ""; // the line was cut
    }
  }

  /** The error with which a log ends. The same error at the same line has the same likeness. */
  public record LastError(String likeness, String quote) {}

  /** Empty if the log does not end with an error, apart from what Ctrl-C caused. */
  public static Optional<LastError> error(Stderr stderr) {
    // What a node sent after an error counts: it shows that the node went on working.
    List<String> lines = beforeStop(withShortTraces(stderr, "Received"));
    String quote = String.join("\n  ", quoted(Stderr.of(lines), LastWords::isAnyError));
    return last(lines, LastWords::isAnyError)
        .map(at -> lines.get(at) + frameAbove(lines, at).orElseGet(() -> below(lines, at)))
        .map(error -> new LastError(Phrases.wordsAndPlace(error), quote));
  }

  /** The last lines; an error that stands a little higher is quoted with what follows it. */
  private static List<String> quoted(Stderr stderr, BiPredicate<List<String>, Integer> isError) {
    List<String> lines = withShortTraces(stderr, "Received|Sent");
    int from =
        Math.max(0, Math.min(lines.size() - LINES, last(lines, isError).orElse(lines.size())));
    Stream<String> more = from + LINES < lines.size() ? Stream.of("...") : Stream.empty();
    return Stream.concat(lines.stream().skip(from).limit(LINES), more).toList();
  }

  private static Optional<Integer> last(List<String> lines, BiPredicate<List<String>, Integer> is) {
    Stream<Integer> upwards = Stream.iterate(lines.size() - 1, i -> i >= 0, i -> i - 1);
    return upwards.limit(MOST_AFTER_ERROR).filter(i -> is.test(lines, i)).findFirst();
  }

  /** In Python, any name below a trace is an error. */
  private static boolean isAnyError(List<String> lines, int i) {
    return Stream.of(Line.ERROR, Line.UNHANDLED).anyMatch(kind -> Languages.is(kind, lines.get(i)))
        || (!lines.get(i).startsWith(" ") && frameAbove(lines, i).isPresent());
  }

  /** Leaves out what Ctrl-C caused, with the whole chain of errors that ends in it. */
  private static List<String> beforeStop(List<String> lines) {
    int end = (int) lines.stream().takeWhile(it -> !it.matches("[ |]*KeyboardInterrupt.*")).count();
    for (int i = end - 1; i >= Math.max(0, end - MOST_AFTER_ERROR); i--) {
      boolean leadsToStop =
          i + 1 == end && end < lines.size() && isOneError(lines.get(i), lines.get(end));
      end = leadsToStop || STOP.matcher(lines.get(i)).find() ? i : end;
    }
    return lines.subList(0, end);
  }

  private static boolean isOneError(String line, String next) {
    return line.matches(".*:|\\s.*|(ERROR\\b|Exception ignored |future: <).*")
        || next.matches("(at |Caused by:).*")
        || Languages.is(Line.CHAIN, next);
  }

  private static Optional<String> frameAbove(List<String> lines, int error) {
    return Stream.iterate(error - 1, i -> i >= 0 && lines.get(i).startsWith(" "), i -> i - 1)
        .map(lines::get)
        .filter(line -> line.contains("\", line "))
        .findFirst();
  }

  /** The place of an error, or the text that it announces with a colon. */
  private static String below(List<String> lines, int error) {
    String wanted = lines.get(error).endsWith(":") ? ".*" : ".*(\\.[a-z]+|/[\\w-]+):\\d+.*";
    return lines.stream().skip(error + 1L).filter(it -> it.matches(wanted)).findFirst().orElse("");
  }

  /**
   * Leaves out the frames of libraries. If a trace stands below its error, only its first place in
   * the program's own code is kept, so that the error is among the last lines.
   */
  private static List<String> withShortTraces(Stderr stderr, String verbsLeftOut) {
    Pattern leftOut = Pattern.compile(MESSAGE.formatted(verbsLeftOut));
    List<String> lines =
        stderr.lines().stream()
            .filter(line -> !line.isBlank() && !leftOut.matcher(line).matches())
            .map(line -> Printable.text(line, LINE_CHARS))
            .toList();
    List<String> kept = new ArrayList<>();
    boolean hasPlace = false; // whether a frame of the current trace was kept
    boolean inLibrary = false; // whether the line belongs to a library's frame that shows its code
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).replaceFirst("^ +\\| ", ""); // the margin of a group of errors
      boolean isPlace = i > 0 && Languages.is(Line.PLACE_BELOW, line);
      boolean isLibrary =
          Languages.is(Line.LIBRARY, isPlace ? lines.get(i - 1) + "\n" + line : line);
      inLibrary =
          Languages.is(Line.CODE_BELOW, line) ? isLibrary : inLibrary && line.startsWith("    ");
      if (inLibrary || (i + 1 < lines.size() && Languages.is(Line.PLACE_BELOW, lines.get(i + 1)))) {
        continue;
      }
      if (!isPlace && !Languages.is(Line.TRACE, line)) {
        kept.add(lines.get(i));
        hasPlace = false;
      } else if (!hasPlace && !isLibrary && PLACE.matcher(line).matches()) {
        kept.add(line.strip());
        hasPlace = true;
      }
    }
    return kept;
  }
}
