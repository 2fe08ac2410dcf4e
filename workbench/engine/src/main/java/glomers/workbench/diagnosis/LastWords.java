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
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Quotes the end of a node's STDERR, preceded by an explanation of any recognised mistake. */
public final class LastWords {
  private LastWords() {}

  /**
   * Describes a node's last output on STDERR. The result is safe to print, but may end in a quoted
   * log line, so callers must not append text to its last line.
   */
  public static String of(Path program, Stderr stderr) {
    Optional<Language> language = Language.of(program);
    return Phrases.sentences(
        ProgramFile.namesNoInterpreter(program)
            ? missingShebangHint(program, language.orElse(Languages.PYTHON))
            : "",
        of(stderr, language));
  }

  /** Like {@link #of(Path, Stderr)}, for callers that don't know the program's file. */
  public static String of(Stderr stderr, Optional<Language> language) {
    String quote =
        ShortLog.of(stderr.lines())
            .quote((lines, i) -> Languages.matches(Line.ERROR, lines.get(i)));
    // The quotation omits routine lines, so it may be empty even if the log is not.
    String unquoted =
        stderr.lines().stream().allMatch(String::isBlank) ? "It wrote nothing to STDERR." : "";
    return Phrases.sentences(
        relativePathHint(stderr, language),
        stderr.first(Line.NO_HANDLER).map(LastWords::missingHandlerHint).orElse(""),
        quote.isEmpty() ? unquoted : "From its STDERR:\n  " + quote);
  }

  private static String missingShebangHint(Path program, Language language) {
    String write = "For %s, write #!/usr/bin/env %s.";
    String advice =
        ProgramFile.namesInterpreterTooLate(program)
            ? "#! must be the first two characters of the file."
            : language
                .get(Interpreter.class)
                .map(interpreter -> write.formatted(language, interpreter.name()))
                .orElse("");
    return Phrases.sentences(
        "Its first line does not begin with #!, so it was run as a shell script.", advice);
  }

  private static String relativePathHint(Stderr stderr, Optional<Language> language) {
    boolean inShell =
        new Stderr(stderr.lines(), List.of(Languages.SHELL))
            .first(Line.RELATIVE_PATH_NOT_FOUND)
            .isPresent();
    if (!inShell && stderr.first(Line.RELATIVE_PATH_NOT_FOUND).isEmpty()) {
      return "";
    }
    return "Nodes start in the temporary directory, as in Maelstrom, so the program can't find its"
        + " own files by relative paths. "
        + language
            .filter(known -> !inShell)
            .flatMap(known -> known.advice(Topic.OWN_DIRECTORY))
            .map(name -> "To get the program's directory, use " + name + ".")
            .orElse("In a shell script, run cd \"$(dirname \"$0\")\" first.");
  }

  private static String missingHandlerHint(Stderr.Event event) {
    try {
      Packet packet = Packet.parse(event.line().group("message").getBytes(StandardCharsets.UTF_8));
      String type = packet.type();
      if (type.isEmpty()) {
        return "It got a message whose body has no type. Maelstrom's Go library treats that as fatal.";
      }
      return packet.inReplyTo().orElse(0) == 0 && type.endsWith("_ok")
          ? "It got a \""
              + type
              + "\" that matches no request. Nodes should reply only to messages that have a"
              + " msg_id."
          : "It has no handler for \"" + type + "\". Maelstrom's Go library treats that as fatal.";
    } catch (MalformedMessageException e) {
      return ""; // the logged message can't be parsed, perhaps because it was truncated
    }
  }
}
