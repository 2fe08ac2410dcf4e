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
 * What the workbench knows of a programming language. {@link Languages} is the table. Immutable.
 */
public final class Language {
  private final String name;
  private final List<String> endings;
  private final List<Trait> traits;
  private final Map<Line, LinePattern> syntax = new EnumMap<>(Line.class);

  /**
   * @param endings how the names of source files end, with blanks between them
   */
  Language(String name, String endings, Trait... traits) {
    this.name = name;
    this.endings = List.of(endings.split(" "));
    this.traits = List.of(traits);
    all(Syntax.class).forEach(one -> syntax.put(one.line(), new LinePattern(one.pattern())));
  }

  /** The language of a program; empty if neither its file nor those beside it show it. */
  public static Optional<Language> of(Path program) {
    String start = TextFile.firstLine(program);
    return first(language -> language.isSource(program))
        .or(() -> ofScript(start))
        .or(() -> beside(program));
  }

  /** The language whose interpreter a script's first line names. */
  public static Optional<Language> ofScript(String firstLine) {
    return first(language -> language.namesInterpreter(firstLine, "#!.*\\b%s\\b.*"));
  }

  private static Optional<Language> first(Predicate<Language> which) {
    return Languages.ALL.stream().filter(which).findFirst();
  }

  private static Optional<Language> beside(Path program) {
    try (Stream<Path> list = Files.list(program.toAbsolutePath().getParent())) {
      List<Path> files = list.toList();
      return first(one -> files.stream().anyMatch(file -> one.isSource(file) || one.builds(file)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  public String name() {
    return name;
  }

  /** Its trait of a type; empty if it has none. */
  public <T extends Trait> Optional<T> get(Class<T> type) {
    return all(type).findFirst();
  }

  private <T extends Trait> Stream<T> all(Class<T> type) {
    return traits.stream().filter(type::isInstance).map(type::cast);
  }

  public boolean has(Quirk quirk) {
    return traits.contains(quirk);
  }

  /** Whether it writes lines of a kind. */
  public boolean has(Line kind) {
    return syntax.containsKey(kind);
  }

  public Optional<String> advice(Topic topic) {
    return all(Advice.class).filter(one -> one.topic() == topic).map(Advice::text).findFirst();
  }

  /** The match of a line with the syntax of a kind; empty if the line is not of that kind. */
  public Optional<Matcher> match(Line kind, String line) {
    LinePattern pattern = syntax.get(kind);
    return pattern == null ? Optional.empty() : pattern.match(line);
  }

  /** A group of a match; empty if its pattern has no such group, or if it matched nothing. */
  public static Optional<String> group(Matcher match, String group) {
    return match.pattern().pattern().contains("(?<" + group + ">")
        ? Optional.ofNullable(match.group(group)).filter(text -> !text.isBlank())
        : Optional.empty();
  }

  /** Whether a file is source code in this language. */
  public boolean isSource(Path file) {
    return endings.stream().anyMatch(file.getFileName().toString()::endsWith);
  }

  /** Whether its source is never compiled into a program. */
  public boolean isOnlyInterpreted() {
    return get(Interpreter.class).isPresent() && get(Manifest.class).isEmpty();
  }

  /** Whether a file describes how a program in this language is built. */
  public boolean builds(Path file) {
    return traits.contains(new Manifest(file.getFileName().toString()));
  }

  /** Whether an executable is its interpreter. */
  public boolean isInterpreter(Path file) {
    return namesInterpreter(file.getFileName().toString(), "%s");
  }

  /** An interpreter may have a version in its name, and on macOS, Python has a capital letter. */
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
