package glomers.workbench.program.language;

import glomers.workbench.program.language.Trait.Advice;
import glomers.workbench.program.language.Trait.Buffer;
import glomers.workbench.program.language.Trait.Build;
import glomers.workbench.program.language.Trait.Interpreter;
import glomers.workbench.program.language.Trait.Line;
import glomers.workbench.program.language.Trait.Main;
import glomers.workbench.program.language.Trait.Manifest;
import glomers.workbench.program.language.Trait.Quirk;
import glomers.workbench.program.language.Trait.Topic;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The programming languages that the workbench recognises. To support another, add an entry. */
public final class Languages {
  private static final String ANY = "(?s).*";

  private static final Trait RACE_ACCESS =
      Line.RACE_ACCESS.is("(?i)\\s*(?:previous )?(?:atomic )?(?<what>read|write) .*");

  // ThreadSanitizer is part of LLVM and GCC, so several languages share this pattern.
  private static final Trait SANITIZER = Line.RACE.is("WARNING: ThreadSanitizer: data race .*");

  private static final Trait SANITIZER_FRAME =
      Line.FRAME.is("\\s+#\\d+ (?<function>.+?) (?<file>[^ :]+):(?<line>\\d+)\\b.*");

  private static final Trait SANITIZER_LIBRARY =
      Line.LIBRARY_FRAME.is(".*/rustc/.*|\\s+#\\d+ .*( /usr/|<null>).*");

  private static final Trait SANITIZER_ADVICE =
      new Advice(Topic.RACES, "to detect them, compile with -fsanitize=thread");

  private static final Trait AWAITS =
      new Advice(Topic.CONCURRENCY, "other handlers can run at every await");

  private static final Trait DIRNAME =
      new Advice(Topic.OWN_DIRECTORY, "__dirname, or import.meta.dirname in an ES module");

  private static final Language GO =
      new Language(
          "Go",
          ".go",
          new Manifest("go.mod"),
          new Build(
              "go build -o {file} {main}",
              Optional.of("go build -race -o {file} {main}"),
              ANY,
              ANY),
          new Main("(?s).*\\bpackage main\\b.*\\bfunc main\\(\\).*"),
          new Buffer("\\bbufio\\.New(Read)?Writer", "Flush() on a bufio.Writer"),
          new Advice(Topic.CONCURRENCY, "each message may be handled in its own goroutine"),
          new Advice(Topic.OWN_DIRECTORY, "os.Executable() and filepath.Dir()"),
          Line.RELATIVE_PATH_NOT_FOUND.is(
              "go: (go\\.mod file not found|cannot find main module).*|no Go files in .*"
                  + "|.*\\bopen (?!/)\\S+: no such file or directory.*"),
          Line.NO_HANDLER.is(".*No handler for (?<message>\\{.*)"),
          shutdownError(": EOF$|file already closed"),
          Line.RACE.is("WARNING: DATA RACE"),
          RACE_ACCESS,
          Line.ERROR.is("(?i)panic: .+|fatal error: .+"),
          Line.TRACE.is("goroutine \\d+ .*\\[.+\\]:"),
          Line.LOCATION_BELOW_CALL.is("\\s+\\S.*\\.go:\\d+.*"),
          Line.FRAME.is(
              "\\s*(?!created by )(?<function>\\S.*?)(?:\\([^()]*\\))?\\n\\s+"
                  + "(?<file>\\S.*\\.go):(?<line>\\d+).*"),
          Line.LIBRARY_FRAME.is(
              "(?s)\\s*github\\.com/jepsen-io/maelstrom/.*"
                  + "|.*(/pkg/mod/|@v\\d|/go[-\\d.]*/src/|/libexec/src/|/src/runtime/).*"),
          Line.INPUT_FRAME.is("os\\.\\(\\*File\\)\\.Read\\(.*"),
          Line.THREAD_DUMP.is("SIGQUIT: quit.*|fatal error: all goroutines are asleep.*"),
          Line.THREAD.is("goroutine (?:(?<main>1)|\\d+) .*\\[(?<state>[^,\\]]+).*\\]:"));

  public static final Language JAVA =
      new Language(
          "Java",
          ".java",
          new Interpreter("java"),
          new Manifest("pom.xml"),
          new Buffer(
              "\\b(BufferedWriter|PrintWriter|OutputStreamWriter)\\b",
              "flush() on a PrintWriter or BufferedWriter"),
          new Advice(Topic.CONCURRENCY, "handlers, timers and callbacks run on several threads"),
          Line.RELATIVE_PATH_NOT_FOUND.is(
              "Error: Unable to access jarfile (?!/).*"
                  + "|.*\\b(FileNotFound|NoSuchFile)Exception: (?!/)\\S.*"),
          Line.ERROR.is("(?i)Exception in thread .+|[\\w.$]*(Error|Exception)\\b.*"),
          Line.SLOW_HANDLER.is("STDIN ended while the node was still handling a message.*"),
          Line.CAUSE.is("Caused by:(?: (?:[\\w.$]*[.$])?(?<name>\\w+))?.*"),
          shutdownError(
              "InterruptedException|EOFException|No line found|column:? 0\\b|(?i:stream closed|pipe closed)"),
          Line.TRACE.is("\\s+at .+|\\s+\\.\\.\\. \\d+ more"),
          Line.FRAME.is(
              "\\s+at (?:.*/)?(?<function>[\\w.$]+\\.[\\w$<>]+)"
                  + "\\((?<file>[^():]+):(?<line>\\d+)\\)"),
          Line.LIBRARY_FRAME.is(
              "\\s+at (?:[^(]*/)?(java|javax|jdk|sun|com\\.sun|glomers\\.common)\\..*"),
          Line.THREAD_END.is(
              "Exception in thread \"[^\"]*\" (?:[\\w.$]*[.$])?(?<name>\\w+)(?::.*)?"),
          Line.THREAD_DUMP.is("Full thread dump .*"),
          Line.THREAD.is("\"(?:(?<main>main)|[^\"]*)\" #\\d+ .*"),
          Line.THREAD_STATE.is("\\s+java\\.lang\\.Thread\\.State: (?<state>\\w+).*"));

  public static final Language PYTHON =
      new Language(
          "Python",
          ".py .pyi .pyw .pyx",
          new Interpreter("python3"),
          new Buffer(
              "\\bprint\\((?![^\\n]*stderr)|\\bstdout\\b",
              "print(..., flush=True)",
              Optional.of("PYTHONUNBUFFERED")),
          Quirk.INNERMOST_LAST,
          new Advice(Topic.CONCURRENCY, "handlers can interleave if you use threads or await"),
          new Advice(Topic.OWN_DIRECTORY, "os.path.dirname(__file__)"),
          Line.RELATIVE_PATH_NOT_FOUND.is(
              ".*can't open file '.*No such file or directory|FileNotFoundError: .* '(?!/).+'"),
          Line.ERROR.is("(?i)( +\\| )?[\\w.]*(Error|Exception)\\b.*"),
          Line.INTERRUPT.is("[ |]*KeyboardInterrupt.*"),
          shutdownError(
              "after (interpreter )?shutdown|EOFError$|EOF when reading|\\(char 0\\)|: 0 bytes read|on closed file|(?i:broken ?pipe)"),
          Line.PREAMBLE.is("(ERROR\\b|Exception ignored |future: <).*"),
          Line.ABOVE_ERROR.is(".*\", line .*"),
          Line.TRACE_HEADING.is("Traceback \\(most recent call last\\):"),
          Line.GROUP.is("  \\+ Exception Group Traceback .*|  \\| .* \\(\\d+ sub-exceptions?\\)"),
          Line.IN_GROUP.is(" +\\| (?<text>.*)"),
          Line.FIRST_IN_GROUP.is(" +\\+-\\+-+ 1 -+"),
          Line.NEXT_IN_GROUP.is(" +\\+-{16}.*"),
          Line.CODE_BELOW.is("  File \".+\", line \\d+, in .+"),
          Line.FRAME.is("  File \"(?<file>.+)\", line (?<line>\\d+), in (?<function>.+)"),
          Line.LIBRARY_FRAME.is("  File \"(.*([/\\\\]lib[/\\\\]python|-packages[/\\\\])|<).*"),
          Line.THREAD_END.is(
              "Exception in thread (?!\").+:|future: <(?<task>Task) finished .* exception=.+>"),
          Line.CHAIN.is("(The above exception was|During handling of the above exception).*:"),
          Line.THREAD_ERROR.is("(?<name>[A-Za-z_][\\w.<>]*)(?:: (?<text>.*))?"));

  private static final Language JAVASCRIPT =
      new Language(
          "JavaScript",
          ".js .mjs .cjs .jsx",
          new Interpreter("node"),
          new Manifest("package.json"),
          new Build("npm run build", Optional.empty(), "(?s).*\"build\"\\s*:.*", ANY),
          Quirk.ONE_THREAD,
          AWAITS,
          DIRNAME,
          Line.RELATIVE_PATH_NOT_FOUND.is(
              "Error: Cannot find module '/.*"
                  + "|.*\\bENOENT: no such file or directory, .* '(?!/).+'.*"),
          Line.ERROR.is("(?i)[\\w.$]*(Error|Exception|Rejection)\\b.*"),
          shutdownError("EPIPE"),
          Line.TRACE.is("\\s+at .+"),
          Line.LIBRARY_FRAME.is(".*(\\bat |\\()node:.*"));

  private static final Language TYPESCRIPT =
      new Language(
          "TypeScript",
          ".ts .tsx .mts .cts",
          new Manifest("tsconfig.json"),
          new Build("npx tsc", Optional.empty(), ANY, ANY),
          Quirk.ONE_THREAD,
          AWAITS,
          DIRNAME);

  private static final Language RUST =
      new Language(
          "Rust",
          ".rs",
          new Manifest("Cargo.toml"),
          new Build("cargo build{release}", Optional.empty(), ANY, "target/(debug|release)/[^/]+"),
          new Buffer("\\bBufWriter\\b", "std::io::stdout().flush()"),
          Quirk.PANICS,
          SANITIZER,
          RACE_ACCESS,
          SANITIZER_FRAME,
          SANITIZER_LIBRARY,
          Line.RELATIVE_PATH_NOT_FOUND.is("error: could not find `Cargo\\.toml` in .*"),
          Line.ERROR.is("(?i)thread '.+ panicked at .+"),
          Line.TRACE.is("\\s+at .+|\\s+\\d+: .+|stack backtrace:"),
          Line.THREAD_END.is(
              "thread '.*' (?:\\(\\d+\\) )?panicked at"
                  + " (?:'(?<text>.*)', )?(?<file>\\S+?):(?<line>\\d+):\\d+:?"),
          Line.THREAD_ERROR.is("(?<text>.+)"));

  private static final Language C =
      new Language(
          "C",
          ".c",
          new Buffer("\\b(printf|f?puts|putchar|fwrite)\\b", "fflush(stdout)"),
          SANITIZER_ADVICE,
          SANITIZER,
          RACE_ACCESS,
          SANITIZER_FRAME,
          SANITIZER_LIBRARY);

  private static final Language CPP =
      new Language(
          "C++",
          ".cpp .cc .cxx .c++ .hpp .hh .hxx .h++ .ipp .tpp",
          new Buffer("\\b(cout|printf|f?puts|fwrite)\\b", "std::cout << std::flush"),
          SANITIZER_ADVICE,
          Line.ERROR.is("(?i)terminate called .+"));

  private static final Language RUBY =
      new Language(
          "Ruby",
          ".rb",
          new Interpreter("ruby"),
          new Buffer("\\bputs\\b|\\bprint\\b|stdout|STDOUT", "$stdout.sync = true"),
          new Advice(Topic.OWN_DIRECTORY, "__dir__"),
          Line.RELATIVE_PATH_NOT_FOUND.is(".*\\bNo such file or directory @ \\w+ - (?!/).*"),
          Line.ERROR.is("(?i).+:\\d+:in .+\\([\\w:]*Error\\)"),
          Line.TRACE.is("\\s+from .+:\\d+:in .+"),
          Line.THREAD_END.is("#<Thread:.+ terminated with exception .+"),
          Line.THREAD_ERROR.is(
              "(?<file>.+?):(?<line>\\d+):in .+?['`]: (?<text>.*) \\((?<name>[\\w:]+)\\)"));

  private static final Language PERL =
      new Language(
          "Perl", ".pl .pm", new Interpreter("perl"), new Buffer("\\b(printf?|say)\\b", "$| = 1"));

  private static final Language ELIXIR =
      new Language(
          "Elixir",
          ".exs .ex",
          new Interpreter("elixir"),
          new Manifest("mix.exs"),
          Line.ERROR.is("(?i)\\*\\* \\(.+"),
          Line.TRACE.is("\\s+\\(\\w+ [\\d.]+\\) .+:\\d+: .+"));

  private static final Language CSHARP =
      new Language(
          "C#",
          ".cs",
          new Buffer("\\bStreamWriter\\b", "Console.Out.Flush()"),
          Line.ERROR.is("(?i)Unhandled exception.+"),
          Line.TRACE.is("\\s+at .+"));

  /**
   * The language of shell scripts. {@link #ALL} omits it, because a script can launch a program in
   * any language. Bash's error messages print some relative paths as absolute ones. Nodes start in
   * the temporary directory, so paths in that directory count as relative.
   */
  public static final Language SHELL =
      new Language(
          "Shell",
          ".sh",
          Line.RELATIVE_PATH_NOT_FOUND.is(
              ".*: ((?!/)|%s/)\\S+: No such file or directory|.*: (?!/)\\S*/\\S*: not found|.*: can't cd to (?!/).*"
                  .formatted(
                      Pattern.quote(Path.of(System.getProperty("java.io.tmpdir")).toString()))));

  /**
   * All languages, in matching order. A STDERR line is attributed to the first language that
   * matches it, so C++ need not repeat C's patterns.
   */
  public static final List<Language> ALL =
      List.of(GO, RUST, PYTHON, JAVASCRIPT, TYPESCRIPT, JAVA, C, CPP, RUBY, PERL, ELIXIR, CSHARP);

  /** Maps each kind of STDERR line to the languages that can recognise it. */
  private static final Map<Line, List<Language>> BY_LINE = new EnumMap<>(Line.class);

  static {
    for (Line kind : Line.values()) {
      BY_LINE.put(kind, ALL.stream().filter(language -> language.has(kind)).toList());
    }
  }

  private Languages() {}

  /**
   * Creates a {@link Line#SHUTDOWN_ERROR} pattern that finds {@code regex} anywhere in a line.
   * Every language's pattern is tried, so languages need not repeat each other's error messages.
   */
  private static Trait shutdownError(String regex) {
    return Line.SHUTDOWN_ERROR.is(".*(?:" + regex + ").*");
  }

  /** Whether a line matches any language's pattern for {@code kind}. */
  public static boolean matches(Line kind, String line) {
    // This method runs for every log line, so it avoids the cost of a stream.
    for (Language language : BY_LINE.get(kind)) {
      if (language.match(kind, line).isPresent()) {
        return true;
      }
    }
    return false;
  }
}
