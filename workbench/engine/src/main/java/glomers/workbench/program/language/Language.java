package glomers.workbench.program.language;

import glomers.workbench.program.language.Trait.Advice;
import glomers.workbench.program.language.Trait.Interpreter;
import glomers.workbench.program.language.Trait.Line;
import glomers.workbench.program.language.Trait.Manifest;
import glomers.workbench.program.language.Trait.Quirk;
import glomers.workbench.program.language.Trait.Syntax;
import glomers.workbench.program.language.Trait.Topic;
import glomers.workbench.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * Describes a programming language's source files, build tools and error output. {@link Languages}
 * defines the instances. Immutable.
 */
public final class Language {
  private final String name;
  private final List<String> extensions;
  private final List<Trait> traits;
  private final Map<Line, LinePattern> syntax = new EnumMap<>(Line.class);

  /**
   * Creates a language with the given traits.
   *
   * @param extensions the source file extensions, separated by spaces, such as {@code ".pl .pm"}
   */
  Language(String name, String extensions, Trait... traits) {
    this.name = name;
    this.extensions = List.of(extensions.split(" "));
    this.traits = List.of(traits);
    all(Syntax.class).forEach(trait -> syntax.put(trait.line(), new LinePattern(trait.pattern())));
  }

  /** Guesses a program's language from its extension, its shebang line or the files next to it. */
  public static Optional<Language> of(Path program) {
    String firstLine = TextFile.firstLine(program);
    return first(language -> language.isSource(program))
        .or(() -> ofScript(firstLine))
        .or(() -> fromSiblingFiles(program));
  }

  /** Returns the language of the interpreter in a script's shebang line, if it is recognised. */
  public static Optional<Language> ofScript(String firstLine) {
    return first(language -> language.namesInterpreter(firstLine, "#!.*\\b%s\\b.*"));
  }

  private static Optional<Language> first(Predicate<Language> predicate) {
    return Languages.ALL.stream().filter(predicate).findFirst();
  }

  private static Optional<Language> fromSiblingFiles(Path program) {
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

  /** Returns this language's first trait of the given type, if it has one. */
  public <T extends Trait> Optional<T> get(Class<T> type) {
    return all(type).findFirst();
  }

  private <T extends Trait> Stream<T> all(Class<T> type) {
    return traits.stream().filter(type::isInstance).map(type::cast);
  }

  public boolean has(Quirk quirk) {
    return traits.contains(quirk);
  }

  /** Whether this language has a pattern for the given kind of STDERR line. */
  public boolean has(Line kind) {
    return syntax.containsKey(kind);
  }

  public Optional<String> advice(Topic topic) {
    return all(Advice.class)
        .filter(advice -> advice.topic() == topic)
        .map(Advice::text)
        .findFirst();
  }

  /** Returns a matcher if this language recognises the line as being of the given kind. */
  public Optional<Matcher> match(Line kind, String line) {
    LinePattern pattern = syntax.get(kind);
    return pattern == null ? Optional.empty() : pattern.match(line);
  }

  /** Returns the text of a named group; empty if the group is undefined, unmatched or blank. */
  public static Optional<String> group(Matcher match, String group) {
    return match.pattern().pattern().contains("(?<" + group + ">")
        ? Optional.ofNullable(match.group(group)).filter(text -> !text.isBlank())
        : Optional.empty();
  }

  public boolean isSource(Path file) {
    return extensions.stream().anyMatch(file.getFileName().toString()::endsWith);
  }

  /** Whether this language has an interpreter and no build step. */
  public boolean isOnlyInterpreted() {
    return get(Interpreter.class).isPresent() && get(Manifest.class).isEmpty();
  }

  /** Whether a file is this language's build file, such as {@code go.mod}. */
  public boolean builds(Path file) {
    return traits.contains(new Manifest(file.getFileName().toString()));
  }

  /** Whether an executable is this language's interpreter, judging by its file name. */
  public boolean isInterpreter(Path file) {
    return namesInterpreter(file.getFileName().toString(), "%s");
  }

  /**
   * Whether the text names any version of this language's interpreter. Ignores case, because
   * "Python" is capitalised on macOS.
   *
   * @param regex the pattern for the whole text, with {@code %s} for the interpreter's name
   */
  private boolean namesInterpreter(String text, String regex) {
    return get(Interpreter.class)
        .map(interpreter -> interpreter.name().replaceAll("\\d", "") + "[\\d.]*")
        .filter(program -> text.matches("(?is)" + regex.formatted(program)))
        .isPresent();
  }

  @Override
  public String toString() {
    return name;
  }
}
