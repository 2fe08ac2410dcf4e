package glomers.workbench.program.executable;

import glomers.workbench.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Inspects a shell script to find the program that it starts. */
final class ShellScript {
  private static final Pattern SHELL = Pattern.compile("#!.*\\b(ba|da|k|z)?sh\\b.*");

  /**
   * Matches balanced parentheses, nested up to three deep. The quantifiers are possessive to avoid
   * a stack overflow on long input.
   */
  private static final String PARENTHESES = "\\((?:[^()]++|\\((?:[^()]++|\\([^()]*+\\))*+\\))*+\\)";

  /** Matches an expansion, such as {@code $(dirname "$0")}, {@code ${0%/*}} or {@code $here}. */
  private static final Pattern EXPANSION =
      Pattern.compile("\\$" + PARENTHESES + "|\\$\\{[^}]*\\}|\\$\\w+");

  private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*#.*");
  private static final Pattern WORD = Pattern.compile("[\\w.@%+/-]*\\w");

  /** Matches an {@code exec} that runs a command, as in {@code cd "$here" && exec cargo run}. */
  private static final Pattern EXEC = Pattern.compile("(?m)(^|[;&|])\\s*exec\\s+(?!\\d*[<>])\\S");

  /**
   * Matches the {@code java} command or a variable such as {@code $JAVACMD}, but not "java" in the
   * middle of a longer name or path.
   */
  private static final Pattern JAVA =
      Pattern.compile("(?<![\\w.])(?<!\\w-)java(?![\\w./-])|\\bJAVA");

  /** Matches a command that starts a JVM, but not a directory such as {@code /opt/java}. */
  private static final Pattern JVM =
      Pattern.compile(
          "((bin/|(?<![\\w./])(?<!\\w-))(java|kotlin|scala|mvn|gradle)|/mvnw|/gradlew)(?![\\w./-])"
              + "|\\$\\{?JAVA_?(CMD|BIN|EXE|\\d*)\\b");

  private static final int MAX_BYTES = 10_000;

  private ShellScript() {}

  /**
   * Returns the existing files that a script mentions, resolved against its directory. The list is
   * empty if the program is not a shell script.
   */
  static List<Path> files(Path program) {
    Path script = program.toAbsolutePath().normalize();
    return WORD.matcher(EXPANSION.matcher(text(script)).replaceAll(""))
        .results()
        .map(MatchResult::group)
        .map(word -> script.resolveSibling(word.replaceFirst("^/+", "")).normalize())
        .filter(file -> Files.isRegularFile(file) && !file.equals(script))
        .distinct()
        .toList();
  }

  /**
   * Splits a script's commands into words, expanding {@code $HOME}. Any other variable at the start
   * of a path is replaced with ".", because it usually holds the script's directory. Paths with a
   * variable in any other position are omitted.
   */
  static List<String> words(Path program) {
    String home = Matcher.quoteReplacement(System.getProperty("user.home"));
    String commands = commands(program).replaceAll("~|\\$\\{?HOME\\b\\}?", home);
    return Stream.of(EXPANSION.matcher(commands).replaceAll("\\$").split("[^\\w.@%+/$-]+"))
        .filter(word -> word.lastIndexOf('$') <= 0)
        .flatMap(word -> WORD.matcher(word.replace("$..", "..").replace('$', '.')).results())
        .map(MatchResult::group)
        .toList();
  }

  /**
   * Returns a script's text without comments, quotation marks and {@code echo} commands. Also
   * removes {@code >(…)} substitutions, which only filter output.
   */
  private static String commands(Path program) {
    String text = isRunByShell(program) ? withoutComments(program) : "";
    return text.replaceAll("\\s#.*", "")
        .replaceAll(">" + PARENTHESES + "|(?<!\\S)echo [^;&|()\\n]*|[\"']", "");
  }

  /**
   * Returns the real paths of the files with the given names. Searches the script's directory, its
   * project root, and the directories that the script mentions.
   */
  static Stream<Path> find(Path script, List<String> names) {
    return Stream.concat(bases(script), paths(script).filter(Files::isDirectory))
        .flatMap(directory -> names.stream().map(directory::resolve))
        .filter(file -> Files.isRegularFile(file) && Files.isReadable(file))
        .map(UserProject::realPath)
        .distinct();
  }

  /** Returns the real paths of the existing files and directories that a script may refer to. */
  static Stream<Path> paths(Path script) {
    List<String> words = words(script);
    return bases(script)
        .flatMap(base -> words.stream().map(base::resolve))
        .filter(Files::exists)
        .map(UserProject::realPath)
        .distinct();
  }

  private static Stream<Path> bases(Path script) {
    return Stream.concat(
        Stream.of(script.getParent()), UserProject.of(script).map(UserProject::directory).stream());
  }

  /** Whether a script replaces itself with another program, as in {@code exec cargo run}. */
  static boolean usesExec(Path program) {
    return EXEC.matcher(text(program)).find();
  }

  /** Whether a program's shebang line names a shell. */
  static boolean isShellScript(Path program) {
    return SHELL.matcher(TextFile.firstLine(program)).matches();
  }

  /**
   * Whether a shell would run the program. This includes scripts without a shebang line, if they
   * have no extension or end in {@code .sh}.
   */
  static boolean isRunByShell(Path program) {
    return isShellScript(program)
        || (ProgramFile.namesNoInterpreter(program)
            && program.toString().matches(".*(/[^./]+|\\.sh)"));
  }

  static boolean startsJvm(Path program) {
    return JVM.matcher(commands(program)).find();
  }

  static boolean mentionsJava(Path program) {
    return JAVA.matcher(text(program)).find();
  }

  private static String text(Path program) {
    return isShellScript(program) ? withoutComments(program) : "";
  }

  private static String withoutComments(Path program) {
    try {
      return Files.size(program) <= MAX_BYTES
          ? COMMENT.matcher(TextFile.read(program)).replaceAll("")
          : "";
    } catch (IOException e) {
      return ""; // the script is unreadable, perhaps during a save, so treat it as empty
    }
  }
}
