package glomers.workbench.program.executable;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The programming languages for which the workbench has advice. Any other language works, too. */
public enum Language {
  GO(
      "Go",
      "go",
      "",
      "Flush() on a bufio.Writer",
      "each message may be handled in its own goroutine"),
  RUST("Rust", "rs", "", "std::io::stdout().flush()", ""),
  PYTHON(
      "Python",
      "py",
      "python",
      "print(..., flush=True)",
      "handlers can interleave if you use threads or await"),
  JAVASCRIPT("JavaScript", "[cm]?js", "node", "", "other handlers can run at every await"),
  TYPESCRIPT("TypeScript", "[cm]?ts", "", "", "other handlers can run at every await"),
  JAVA(
      "Java",
      "java",
      "java",
      "flush() on a PrintWriter or BufferedWriter",
      "handlers, timers and callbacks run on several threads"),
  C("C", "c", "", "fflush(stdout)", ""),
  CPP("C++", "cpp|cc|cxx", "", "std::cout << std::flush", "");

  private final String title;
  private final String extensions;
  private final String interpreter;
  private final String flush;
  private final String concurrency;

  /**
   * Describes a language. A text is empty if it does not apply.
   *
   * @param extensions a regular expression for the extensions of its source files
   * @param interpreter the program that runs a source file, without a version
   */
  Language(String title, String extensions, String interpreter, String flush, String concurrency) {
    this.title = title;
    this.extensions = extensions;
    this.interpreter = interpreter;
    this.flush = flush;
    this.concurrency = concurrency;
  }

  /** Returns the language that a file's extension or first line names. */
  public static Optional<Language> of(Path file) {
    return of(file.toString(), ProgramFile.firstLine(file));
  }

  /** Like {@link #of(Path)}, for a file that has been read. */
  public static Optional<Language> of(String name, String firstLine) {
    return Stream.of(values())
        .filter(it -> name.matches("(?s).*\\.(" + it.extensions + ")"))
        .findFirst()
        .or(() -> Stream.of(values()).filter(it -> it.isNamedIn(firstLine)).findFirst());
  }

  private boolean isNamedIn(String firstLine) {
    return hasInterpreter() && ProgramFile.names(firstLine, interpreter);
  }

  /** Whether a source file can run without a build. */
  boolean hasInterpreter() {
    return !interpreter.isEmpty();
  }

  /** Says how to flush STDOUT; empty if the language needs no flush. */
  public Optional<String> flush() {
    return Optional.of(flush).filter(text -> !text.isEmpty());
  }

  /** Says why a program in this language may handle several requests at once. */
  public Optional<String> concurrency() {
    return Optional.of(concurrency).filter(text -> !text.isEmpty());
  }

  @Override
  public String toString() {
    return title;
  }
}
