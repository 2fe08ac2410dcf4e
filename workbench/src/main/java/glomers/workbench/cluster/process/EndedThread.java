package glomers.workbench.cluster.process;

import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.LoggedException.Source;
import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Language.Trait;
import glomers.workbench.program.language.Languages;
import glomers.workbench.text.Printable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;

/**
 * Finds threads that ended with an exception in the log of a program in any language. Its process
 * lives on, and without the thread that sends again, say, it looks well until a message is lost.
 * Some languages log such an end by themselves; elsewhere, the process ends.
 */
final class EndedThread {
  private static final int MOST_LINES = 200;
  private static final int MOST_QUOTED = 120;

  private EndedThread() {}

  /** The exceptions that ended threads, in the lines of a node's log. */
  static List<LoggedException> in(List<String> log, String node) {
    List<LoggedException> found = new ArrayList<>();
    for (int i = 0; i < log.size(); i++) {
      for (Language language : Languages.ALL) {
        Optional<Matcher> begin = language.match(Trait.THREAD_END, log.get(i));
        if (begin.isPresent()) {
          List<String> trace = log.subList(i + 1, Math.min(log.size(), i + 1 + MOST_LINES));
          thrown(language, begin.get(), trace, node).ifPresent(found::add);
        }
      }
    }
    return found;
  }

  private static Optional<LoggedException> thrown(
      Language language, Matcher begin, List<String> trace, String node) {
    Optional<String> text = Language.group(begin, "text");
    Optional<Matcher> error = text.isPresent() ? Optional.empty() : error(language, trace);
    Optional<String> name = either(begin, error, "name").or(() -> language.text(Trait.EXCEPTION));
    Optional<String> place =
        either(begin, error, "place")
            .map(path -> Path.of(path).getFileName().toString())
            .or(() -> place(language, trace));
    String quoted =
        text.or(() -> error.flatMap(match -> Language.group(match, "text")))
            .map(words -> " (" + words + ")")
            .orElse("");
    return name.map(
        what ->
            new LoggedException(
                node,
                OptionalLong.empty(),
                Source.THREAD,
                "",
                Printable.text(what + quoted, MOST_QUOTED),
                place,
                true));
  }

  private static Optional<String> either(Matcher begin, Optional<Matcher> error, String group) {
    return Language.group(begin, group)
        .or(() -> error.flatMap(match -> Language.group(match, group)));
  }

  /** The line that names the exception: the first after the trace. */
  private static Optional<Matcher> error(Language language, List<String> trace) {
    return trace.stream()
        .filter(line -> !line.startsWith(" ") && !line.startsWith("Traceback"))
        .findFirst()
        .flatMap(line -> language.match(Trait.THREAD_ERROR, line));
  }

  /** The innermost place in the program's own code. */
  private static Optional<String> place(Language language, List<String> trace) {
    List<String> places =
        language
            .frames(
                trace.stream()
                    .takeWhile(
                        line ->
                            line.isBlank()
                                || !line.equals(line.stripLeading())
                                || line.startsWith("Traceback"))
                    .toList())
            .stream()
            .filter(Language.Frame::isOwn)
            .map(Language.Frame::place)
            .toList();
    boolean isLast = language.text(Trait.INNERMOST).isPresent();
    return places.isEmpty()
        ? Optional.empty()
        : Optional.of(places.get(isLast ? places.size() - 1 : 0));
  }
}
