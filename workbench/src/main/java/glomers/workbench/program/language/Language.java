package glomers.workbench.program.language;

import glomers.workbench.program.executable.ProgramFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the workbench knows of a programming language: its traits, as far as it has them. {@link
 * Languages} is the table. Immutable.
 */
public final class Language {
  /** What can be known of a language. After RACE_ADVICE, they are regular expressions. */
  public enum Trait {
    /** The ends of the names of source files, with blanks between them. */
    SOURCE,
    /** The program that runs a source file, if it is not compiled. */
    INTERPRETER,
    /** The file that describes how a program is built. */
    MANIFEST,
    /**
     * The command that builds a program, with {@code {file}} for its file, {@code {main}} for the
     * folder where it begins, and {@code {release}} for {@code --release}, if that is how it was
     * built.
     */
    BUILD,
    /** The same, so that the program reports races of its threads. */
    BUILD_FOR_RACES,
    /** How a program flushes STDOUT. */
    FLUSH,
    /** An environment variable that turns the buffer of STDOUT off, if it has a value. */
    UNBUFFERED,
    /** How a program names the directory of its own files. */
    OWN_DIRECTORY,
    /** What it means that a program answers nothing, and is busy, or waits for no input. */
    BLOCKED,
    /** What an exception is called that has no name. */
    EXCEPTION,
    /** {@code last}, if the innermost frame of a stack trace is the last one. */
    INNERMOST,
    /** How several requests can be handled at the same time, as a clause. */
    CONCURRENCY,
    /** How to find races of threads, if that needs no command to build the program. */
    RACE_ADVICE,
    /** What the manifest says if it can build a program; no such trait: it always can. */
    MANIFEST_HAS,
    /** Where builds put programs, from the manifest's directory; no such trait: anywhere. */
    BUILDS_TO,
    /** A source file where a program begins. */
    MAIN,
    /** A source file that writes to STDOUT through a buffer, which only a flush empties. */
    BUFFERS,
    /** The first line of a report of a race, on STDERR. */
    RACE,
    /** A line of a stack trace of a thread that waits for input. */
    INPUT,
    /** A line on STDERR that says that a file is not where a relative path leads. */
    ELSEWHERE,
    /** A line on STDERR after which a program ends: it has no handler for the {@code message}. */
    UNHANDLED,
    /** The first line of an error. */
    ERROR,
    /** A line of a stack trace. */
    TRACE,
    /** A line of a stack trace that has only a place; what was called stands above it. */
    PLACE_BELOW,
    /** A line of a stack trace that has a place; the code there stands below, further indented. */
    CODE_BELOW,
    /**
     * A frame with its place, in the groups {@code file} and {@code line}, and perhaps {@code
     * function}. If the place stands below, it is both lines.
     */
    FRAME,
    /** A frame in code that is not the program's own. */
    LIBRARY,
    /**
     * The first line that says that an exception ended a thread, perhaps with the groups {@code
     * name}, {@code text} and {@code place}. No such trait: the process ends then.
     */
    THREAD_END,
    /** A later line with those of the groups that the first lacks. */
    THREAD_ERROR,
    /** The first line of what a process writes about all its threads, as at SIGQUIT. */
    DUMP,
    /**
     * The first line of a thread there, with the group {@code number}, and perhaps {@code state}.
     */
    THREAD,
    /** The line below it, if that has the group {@code state}. */
    THREAD_STATE;

    private boolean isPattern() {
      return compareTo(RACE_ADVICE) > 0;
    }
  }

  /**
   * A frame of a stack trace. Immutable.
   *
   * @param function the function, after its class or package; empty if it is not known
   * @param place the name of the file, and the line
   * @param isOwn whether it is the program's own code, and no library's
   */
  public record Frame(String function, String place, boolean isOwn) {}

  private final String name;
  private final Map<Trait, String> texts;
  private final Map<Trait, Pattern> patterns = new EnumMap<>(Trait.class);

  Language(String name, Map<Trait, String> traits) {
    this.name = name;
    texts = new EnumMap<>(traits);
    traits.forEach(
        (trait, text) -> {
          if (trait.isPattern()) {
            patterns.put(trait, Pattern.compile(text));
          }
        });
  }

  /** The language of a program; empty if neither its file nor those beside it show it. */
  public static Optional<Language> of(Path program) {
    String start = ProgramFile.start(program);
    return first(language -> language.isSource(program))
        .or(() -> first(language -> start.startsWith("#!") && language.interprets(start)))
        .or(() -> beside(program));
  }

  private static Optional<Language> first(Predicate<Language> which) {
    return Languages.ALL.stream().filter(which).findFirst();
  }

  private static Optional<Language> beside(Path program) {
    try (Stream<Path> list = Files.list(program.toAbsolutePath().getParent())) {
      List<Path> files = list.toList();
      return first(
          language ->
              files.stream().anyMatch(file -> language.isSource(file) || language.builds(file)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  public String name() {
    return name;
  }

  /** A trait that is text. */
  public Optional<String> text(Trait trait) {
    return Optional.ofNullable(texts.get(trait));
  }

  /** Whether a whole line is as a trait says; false if the language lacks it. */
  public boolean matches(Trait trait, String line) {
    return patterns.containsKey(trait) && patterns.get(trait).matcher(line).matches();
  }

  /** Whether a text is as a trait says; true if the language lacks it. */
  public boolean allows(Trait trait, String text) {
    return !patterns.containsKey(trait) || matches(trait, text);
  }

  /** The match of a whole line with a trait. */
  public Optional<Matcher> match(Trait trait, String line) {
    return Optional.ofNullable(patterns.get(trait))
        .map(pattern -> pattern.matcher(line))
        .filter(Matcher::matches);
  }

  /** A group of a match; empty if the trait has no such group, or if it matched nothing. */
  public static Optional<String> group(Matcher match, String group) {
    return match.pattern().pattern().contains("(?<" + group + ">")
        ? Optional.ofNullable(match.group(group)).filter(text -> !text.isBlank())
        : Optional.empty();
  }

  /** Whether a file is source code in this language. */
  public boolean isSource(Path file) {
    return Stream.of(texts.get(Trait.SOURCE).split(" "))
        .anyMatch(file.getFileName().toString()::endsWith);
  }

  /** Whether a file is source code that is never compiled into a program. */
  public static boolean isOnlyInterpreted(Path file) {
    return Languages.ALL.stream()
        .filter(language -> language.text(Trait.MANIFEST).isEmpty())
        .anyMatch(
            language -> language.text(Trait.INTERPRETER).isPresent() && language.isSource(file));
  }

  /** Whether a file describes how a program in this language is built. */
  public boolean builds(Path file) {
    return text(Trait.MANIFEST).filter(file.getFileName().toString()::equals).isPresent();
  }

  private boolean interprets(String script) {
    return text(Trait.INTERPRETER)
        .map(program -> program.replaceAll("\\d", ""))
        .filter(program -> Pattern.compile("\\b" + program + "[\\d.]*\\b").matcher(script).find())
        .isPresent();
  }

  /** The frames in some lines, in their order; other lines are passed over. */
  public List<Frame> frames(List<String> lines) {
    List<Frame> frames = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      boolean isBelow = matches(Trait.PLACE_BELOW, lines.get(i));
      String line = isBelow && i > 0 ? lines.get(i - 1) + "\n" + lines.get(i) : lines.get(i);
      match(Trait.FRAME, line)
          .map(frame -> frame(frame, !matches(Trait.LIBRARY, line)))
          .ifPresent(frames::add);
    }
    return frames;
  }

  private static Frame frame(Matcher frame, boolean isOwn) {
    String function = group(frame, "function").orElse("").replaceAll("^.*/|[(*)]", "");
    int dot = function.lastIndexOf('.', function.lastIndexOf('.') - 1);
    String file = frame.group("file");
    return new Frame(
        function.substring(dot + 1),
        file.substring(Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1)
            + ":"
            + frame.group("line"),
        isOwn);
  }

  @Override
  public String toString() {
    return name;
  }
}
