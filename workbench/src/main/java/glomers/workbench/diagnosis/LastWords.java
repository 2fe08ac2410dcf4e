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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Quotes the end of a node's STDERR, after what it shows of why the node failed. */
public final class LastWords {
  /** A place in a file. */
  private static final Pattern PLACE = Pattern.compile(".*[^:]:\\d+.*");

  /** What the usual libraries log for each message. */
  private static final Pattern MESSAGE = Pattern.compile("(?i)[-\\d/:.TZ ]*(Received|Sent) \\W.*");

  /** How a shell says that a relative path leads nowhere; bash makes some of the paths absolute. */
  private static final Pattern SHELL_ELSEWHERE =
      Pattern.compile(
          ".*: ((?!/)|%s/)\\S+: No such file or directory|.*: (?!/)\\S*/\\S*: not found|.*: can't cd to (?!/).*"
              .formatted(Pattern.quote(Path.of(System.getProperty("java.io.tmpdir")).toString())));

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
    List<String> quoted = quoted(stderr);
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

  /** The last lines; an error that stands a little higher is quoted with what follows it. */
  static List<String> quoted(Stderr stderr) {
    List<String> lines =
        withShortTraces(
            stderr.lines().stream()
                .filter(line -> !line.isBlank() && !MESSAGE.matcher(line).matches())
                .map(line -> Printable.text(line, LINE_CHARS))
                .toList());
    int from = Math.max(0, lines.size() - LINES);
    for (int i = lines.size() - 1; i >= Math.max(0, lines.size() - MOST_AFTER_ERROR); i--) {
      if (Languages.is(Line.ERROR, lines.get(i))) {
        from = Math.min(from, i);
        break;
      }
    }
    Stream<String> more = from + LINES < lines.size() ? Stream.of("...") : Stream.empty();
    return Stream.concat(lines.stream().skip(from).limit(LINES), more).toList();
  }

  /**
   * Leaves out the frames of libraries. If a trace stands below its error, only its first place in
   * the program's own code is kept, so that the error is among the last lines.
   */
  private static List<String> withShortTraces(List<String> lines) {
    List<String> kept = new ArrayList<>();
    boolean hasPlace = false; // whether a frame of the current trace was kept
    boolean inLibrary = false; // whether the line belongs to a library's frame that shows its code
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      boolean isPlace = i > 0 && Languages.is(Line.PLACE_BELOW, line);
      boolean isLibrary =
          Languages.is(Line.LIBRARY, isPlace ? lines.get(i - 1) + "\n" + line : line);
      inLibrary =
          Languages.is(Line.CODE_BELOW, line) ? isLibrary : inLibrary && line.startsWith("    ");
      if (inLibrary || (i + 1 < lines.size() && Languages.is(Line.PLACE_BELOW, lines.get(i + 1)))) {
        continue;
      }
      if (!isPlace && !Languages.is(Line.TRACE, line)) {
        kept.add(line);
        hasPlace = false;
      } else if (!hasPlace && !isLibrary && PLACE.matcher(line).matches()) {
        kept.add(line.strip());
        hasPlace = true;
      }
    }
    return kept;
  }
}
