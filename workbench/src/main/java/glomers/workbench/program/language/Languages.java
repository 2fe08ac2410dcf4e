package glomers.workbench.program.language;

import static glomers.workbench.program.language.Language.Trait.BLOCKED;
import static glomers.workbench.program.language.Language.Trait.BUFFERS;
import static glomers.workbench.program.language.Language.Trait.BUILD;
import static glomers.workbench.program.language.Language.Trait.BUILDS_TO;
import static glomers.workbench.program.language.Language.Trait.BUILD_FOR_RACES;
import static glomers.workbench.program.language.Language.Trait.CODE_BELOW;
import static glomers.workbench.program.language.Language.Trait.CONCURRENCY;
import static glomers.workbench.program.language.Language.Trait.DUMP;
import static glomers.workbench.program.language.Language.Trait.ELSEWHERE;
import static glomers.workbench.program.language.Language.Trait.ERROR;
import static glomers.workbench.program.language.Language.Trait.EXCEPTION;
import static glomers.workbench.program.language.Language.Trait.FLUSH;
import static glomers.workbench.program.language.Language.Trait.FRAME;
import static glomers.workbench.program.language.Language.Trait.INNERMOST;
import static glomers.workbench.program.language.Language.Trait.INPUT;
import static glomers.workbench.program.language.Language.Trait.INTERPRETER;
import static glomers.workbench.program.language.Language.Trait.LIBRARY;
import static glomers.workbench.program.language.Language.Trait.MAIN;
import static glomers.workbench.program.language.Language.Trait.MANIFEST;
import static glomers.workbench.program.language.Language.Trait.MANIFEST_HAS;
import static glomers.workbench.program.language.Language.Trait.OWN_DIRECTORY;
import static glomers.workbench.program.language.Language.Trait.PLACE_BELOW;
import static glomers.workbench.program.language.Language.Trait.RACE;
import static glomers.workbench.program.language.Language.Trait.RACE_ADVICE;
import static glomers.workbench.program.language.Language.Trait.SOURCE;
import static glomers.workbench.program.language.Language.Trait.THREAD;
import static glomers.workbench.program.language.Language.Trait.THREAD_END;
import static glomers.workbench.program.language.Language.Trait.THREAD_ERROR;
import static glomers.workbench.program.language.Language.Trait.THREAD_STATE;
import static glomers.workbench.program.language.Language.Trait.TRACE;
import static glomers.workbench.program.language.Language.Trait.UNBUFFERED;
import static glomers.workbench.program.language.Language.Trait.UNHANDLED;

import glomers.workbench.program.language.Language.Trait;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The table of programming languages. A new language is one entry more. The class is long because
 * it has all that the workbench knows of each of them.
 */
public final class Languages {
  /** ThreadSanitizer finds races in every language that LLVM and GCC compile. */
  private static final String SANITIZER = "WARNING: ThreadSanitizer: data race .*";

  private static final String SANITIZER_FRAME =
      "\\s+#\\d+ (?<function>.+?) (?<file>[^ :]+):(?<line>\\d+)\\b.*";

  private static final String SANITIZER_LIBRARY = "\\s+#\\d+ .*( /usr/|/rustc/|<null>).*";

  private static final Language GO =
      new Language(
          "Go",
          Map.ofEntries(
              entry(SOURCE, ".go"),
              entry(MANIFEST, "go.mod"),
              entry(BUILD, "go build -o {file} {main}"),
              entry(BUILD_FOR_RACES, "go build -race -o {file} {main}"),
              entry(MAIN, "(?s).*\\bpackage main\\b.*\\bfunc main\\(\\).*"),
              entry(BUFFERS, "(?s).*\\bbufio\\.New(Read)?Writer.*"),
              entry(FLUSH, "Flush() of a bufio.Writer"),
              entry(CONCURRENCY, "each message may have a goroutine of its own"),
              entry(
                  ELSEWHERE,
                  "go: (go\\.mod file not found|cannot find main module).*|no Go files in .*"
                      + "|.*\\bopen (?!/)\\S+: no such file or directory.*"),
              entry(OWN_DIRECTORY, "filepath.Dir of os.Executable()"),
              entry(UNHANDLED, ".*No handler for (?<message>\\{.*)"),
              entry(RACE, "WARNING: DATA RACE"),
              entry(ERROR, "(?i)panic: .+|fatal error: .+"),
              entry(TRACE, "goroutine \\d+ .*\\[.+\\]:"),
              entry(PLACE_BELOW, "\\s+\\S.*\\.go:\\d+.*"),
              entry(
                  FRAME,
                  "\\s*(?!created by )(?<function>\\S.*?)(?:\\([^()]*\\))?\\n\\s+"
                      + "(?<file>\\S.*\\.go):(?<line>\\d+).*"),
              entry(
                  LIBRARY,
                  "(?s)\\s*github\\.com/jepsen-io/maelstrom/.*"
                      + "|.*(/pkg/mod/|@v\\d|/go[-\\d.]*/src/|/libexec/src/|/src/runtime/).*"),
              entry(INPUT, "os\\.\\(\\*File\\)\\.Read\\(.*"),
              entry(DUMP, "SIGQUIT: quit.*|fatal error: all goroutines are asleep.*"),
              entry(THREAD, "goroutine (?<number>\\d+) .*\\[(?<state>[^,\\]]+).*\\]:")));

  private static final Language JAVA =
      new Language(
          "Java",
          Map.ofEntries(
              entry(SOURCE, ".java"),
              entry(INTERPRETER, "java"),
              entry(MANIFEST, "pom.xml"),
              entry(BUFFERS, "(?s).*\\b(BufferedWriter|PrintWriter|OutputStreamWriter)\\b.*"),
              entry(FLUSH, "flush() of a PrintWriter or BufferedWriter"),
              entry(CONCURRENCY, "handlers, timers and callbacks run on several threads"),
              entry(
                  ELSEWHERE,
                  "Error: Unable to access jarfile .*"
                      + "|.*\\b(FileNotFound|NoSuchFile)Exception: (?!/)\\S.*"),
              entry(ERROR, "(?i)Exception in thread .+|[\\w.$]*(Error|Exception)\\b.*"),
              entry(TRACE, "\\s+at .+|\\s+\\.\\.\\. \\d+ more"),
              entry(
                  FRAME,
                  "\\s+at (?:.*/)?(?<function>[\\w.$]+\\.[\\w$<>]+)"
                      + "\\((?<file>[^():]+):(?<line>\\d+)\\)"),
              entry(
                  LIBRARY,
                  "\\s+at (?:[^(]*/)?(java|javax|jdk|sun|com\\.sun|glomers\\.common)\\..*"),
              entry(
                  THREAD_END,
                  "Exception in thread \"[^\"]*\" (?:[\\w.$]*[.$])?(?<name>\\w+)(?::.*)?"),
              entry(DUMP, "Full thread dump .*"),
              entry(THREAD, "\"[^\"]*\" #(?<number>\\d+) .*"),
              entry(THREAD_STATE, "\\s+java\\.lang\\.Thread\\.State: (?<state>\\w+).*")));

  public static final Language PYTHON =
      new Language(
          "Python",
          Map.ofEntries(
              entry(SOURCE, ".py .pyi .pyw .pyx"),
              entry(INTERPRETER, "python3"),
              entry(BUFFERS, "(?s).*(\\bprint\\((?![^\\n]*stderr)|\\bstdout\\b).*"),
              entry(FLUSH, "print(..., flush=True)"),
              entry(UNBUFFERED, "PYTHONUNBUFFERED"),
              entry(INNERMOST, "last"),
              entry(CONCURRENCY, "threads, or code that awaits, let others come in between"),
              entry(
                  ELSEWHERE,
                  ".*can't open file '.*No such file or directory|FileNotFoundError: .* '(?!/).+'"),
              entry(OWN_DIRECTORY, "os.path.dirname(__file__)"),
              entry(ERROR, "(?i)[\\w.]*(Error|Exception)\\b.*"),
              entry(CODE_BELOW, "  File \".+\", line \\d+, in .+"),
              entry(FRAME, "  File \"(?<file>.+)\", line (?<line>\\d+), in (?<function>.+)"),
              entry(LIBRARY, "  File \"(.*([/\\\\]lib[/\\\\]python|-packages[/\\\\])|<).*"),
              entry(THREAD_END, "Exception in thread (?!\").+:"),
              entry(THREAD_ERROR, "(?<name>[A-Za-z_][\\w.]*)(?:: (?<text>.*))?")));

  private static final Language JAVASCRIPT =
      new Language(
          "JavaScript",
          Map.ofEntries(
              entry(SOURCE, ".js .mjs .cjs .jsx"),
              entry(INTERPRETER, "node"),
              entry(MANIFEST, "package.json"),
              entry(MANIFEST_HAS, "(?s).*\"build\"\\s*:.*"),
              entry(BUILD, "npm run build"),
              entry(CONCURRENCY, "code that awaits lets others come in between"),
              entry(
                  BLOCKED,
                  "Its event loop was blocked: JavaScript does one thing at a time, and something"
                      + " went on without an end, such as a loop"),
              entry(
                  ELSEWHERE,
                  "Error: Cannot find module '/.*|.*\\bENOENT: no such file or directory, .*"
                      + " '(?!/).+'.*"),
              entry(OWN_DIRECTORY, "__dirname, or import.meta.dirname in an ES module"),
              entry(ERROR, "(?i)[\\w.$]*(Error|Exception|Rejection)\\b.*"),
              entry(TRACE, "\\s+at .+"),
              entry(LIBRARY, ".*(\\bat |\\()node:.*")));

  private static final Language TYPESCRIPT =
      new Language(
          "TypeScript",
          Map.of(
              SOURCE,
              ".ts .tsx .mts .cts",
              BLOCKED,
              JAVASCRIPT.text(BLOCKED).orElseThrow(),
              OWN_DIRECTORY,
              JAVASCRIPT.text(OWN_DIRECTORY).orElseThrow(),
              MANIFEST,
              "tsconfig.json",
              BUILD,
              "npx tsc",
              CONCURRENCY,
              JAVASCRIPT.text(CONCURRENCY).orElseThrow()));

  private static final Language RUST =
      new Language(
          "Rust",
          Map.ofEntries(
              entry(SOURCE, ".rs"),
              entry(MANIFEST, "Cargo.toml"),
              entry(BUILD, "cargo build{release}"),
              entry(BUILDS_TO, "target/(debug|release)/[^/]+"),
              entry(BUFFERS, "(?s).*\\bBufWriter\\b.*"),
              entry(FLUSH, "std::io::stdout().flush()"),
              entry(EXCEPTION, "a panic"),
              entry(RACE, SANITIZER),
              entry(ELSEWHERE, "error: could not find `Cargo\\.toml` in .*"),
              entry(ERROR, "(?i)thread '.+ panicked at .+"),
              entry(TRACE, "\\s+at .+|\\s+\\d+: .+|stack backtrace:"),
              entry(FRAME, SANITIZER_FRAME),
              entry(LIBRARY, ".*/rustc/.*|" + SANITIZER_LIBRARY),
              entry(
                  THREAD_END,
                  "thread '.*' (?:\\(\\d+\\) )?panicked at"
                      + " (?:'(?<text>.*)', )?(?<place>\\S+?:\\d+):\\d+:?"),
              entry(THREAD_ERROR, "(?<text>.+)")));

  private static final Language C =
      new Language(
          "C",
          Map.of(
              SOURCE,
              ".c",
              BUFFERS,
              "(?s).*\\b(printf|f?puts|putchar|fwrite)\\b.*",
              FLUSH,
              "fflush(stdout)",
              RACE_ADVICE,
              "-fsanitize=thread builds a program that reports races",
              RACE,
              SANITIZER,
              FRAME,
              SANITIZER_FRAME,
              LIBRARY,
              SANITIZER_LIBRARY));

  private static final Language CPP =
      new Language(
          "C++",
          Map.of(
              SOURCE, ".cpp .cc .cxx .c++ .hpp .hh .hxx .h++ .ipp .tpp",
              BUFFERS, "(?s).*\\b(cout|printf|f?puts|fwrite)\\b.*",
              FLUSH, "std::cout << std::flush",
              RACE_ADVICE, "-fsanitize=thread builds a program that reports races",
              RACE, SANITIZER,
              ERROR, "(?i)terminate called .+",
              FRAME, SANITIZER_FRAME,
              LIBRARY, SANITIZER_LIBRARY));

  private static final Language RUBY =
      new Language(
          "Ruby",
          Map.of(
              SOURCE, ".rb",
              INTERPRETER, "ruby",
              BUFFERS, "(?s).*(\\bputs\\b|\\bprint\\b|stdout|STDOUT).*",
              FLUSH, "$stdout.sync = true",
              ELSEWHERE, ".*\\bNo such file or directory @ \\w+ - (?!/).*",
              OWN_DIRECTORY, "__dir__",
              ERROR, "(?i).+:\\d+:in .+\\([\\w:]*Error\\)",
              TRACE, "\\s+from .+:\\d+:in .+",
              THREAD_END, "#<Thread:.+ terminated with exception .+",
              THREAD_ERROR, "(?<place>.+?:\\d+):in .+?['`]: (?<text>.*) \\((?<name>[\\w:]+)\\)"));

  private static final Language PERL =
      new Language(
          "Perl",
          Map.of(
              SOURCE, ".pl .pm",
              INTERPRETER, "perl",
              BUFFERS, "(?s).*\\b(print|printf|say)\\b.*",
              FLUSH, "$| = 1"));

  private static final Language ELIXIR =
      new Language(
          "Elixir",
          Map.of(
              SOURCE, ".exs .ex",
              INTERPRETER, "elixir",
              MANIFEST, "mix.exs",
              ERROR, "(?i)\\*\\* \\(.+",
              TRACE, "\\s+\\(\\w+ [\\d.]+\\) .+:\\d+: .+"));

  private static final Language CSHARP =
      new Language(
          "C#",
          Map.of(
              SOURCE, ".cs",
              FLUSH, "Console.Out.Flush()",
              ERROR, "(?i)Unhandled exception.+",
              TRACE, "\\s+at .+"));

  public static final List<Language> ALL =
      List.of(GO, RUST, PYTHON, JAVASCRIPT, TYPESCRIPT, JAVA, C, CPP, RUBY, PERL, ELIXIR, CSHARP);

  private Languages() {}

  /** Whether a line is as a trait of any language says. */
  public static boolean anyMatches(Trait trait, String line) {
    return ALL.stream().anyMatch(language -> language.matches(trait, line));
  }

  /** Whether a file is an interpreter, perhaps with its version in its name. */
  public static boolean isInterpreter(Path file) {
    String name = file.getFileName().toString();
    return ALL.stream()
        .flatMap(language -> language.text(INTERPRETER).stream())
        .anyMatch(name::startsWith);
  }

  /**
   * How to flush STDOUT after each message, in a language; if it is unknown, in all; empty if the
   * language writes without a buffer.
   */
  public static String howToFlush(Optional<Language> language) {
    String advice = "Flush STDOUT after each message";
    return language
        .map(known -> known.text(FLUSH).map(how -> advice + ": " + how + ".").orElse(""))
        .orElseGet(
            () ->
                ALL.stream()
                    .filter(one -> one.text(FLUSH).isPresent())
                    .map(one -> "\n  %-10s  %s".formatted(one, one.text(FLUSH).get()))
                    .collect(Collectors.joining("", advice + ".", "")));
  }

  private static Map.Entry<Trait, String> entry(Trait trait, String text) {
    return Map.entry(trait, text);
  }
}
