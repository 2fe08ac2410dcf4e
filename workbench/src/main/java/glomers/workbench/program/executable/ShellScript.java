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

/** Finds the program that a shell script starts: people edit and build that, not the script. */
final class ShellScript {
  private static final Pattern SHELL = Pattern.compile("#!.*\\b(ba|da|k|z)?sh\\b.*");

  /** Nested up to three deep. The loops are possessive, or a long text would overflow the stack. */
  private static final String PARENTHESES = "\\((?:[^()]++|\\((?:[^()]++|\\([^()]*+\\))*+\\))*+\\)";

  /** What a shell replaces, such as {@code $(dirname "$0")}, {@code ${0%/*}} or {@code $here}. */
  private static final Pattern REPLACED =
      Pattern.compile("\\$" + PARENTHESES + "|\\$\\{[^}]*\\}|\\$\\w+");

  private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*#.*");
  private static final Pattern WORD = Pattern.compile("[\\w.@%+/-]*\\w");

  /** Such as {@code cd "$here" && exec cargo run}. */
  private static final Pattern EXEC = Pattern.compile("(?m)(^|[;&|])\\s*exec\\s+(?!\\d*[<>])\\S");

  /** The command, or a variable such as {@code $JAVACMD}; not a part of another name or path. */
  private static final Pattern JAVA =
      Pattern.compile("(?<![\\w.])(?<!\\w-)java(?![\\w./-])|\\bJAVA");

  /** The commands that start a JVM, but not a directory such as {@code /opt/java}. */
  private static final Pattern JVM =
      Pattern.compile(
          "((bin/|(?<![\\w./])(?<!\\w-))(java|kotlin|scala|mvn|gradle)|/mvnw|/gradlew)(?![\\w./-])"
              + "|\\$\\{?JAVA_?(CMD|BIN|EXE|\\d*)\\b");

  private static final int MOST_BYTES = 10_000;

  private ShellScript() {}

  /** The files in or near a script's directory that the script names; none if it is no script. */
  static List<Path> files(Path program) {
    Path own = program.toAbsolutePath().normalize();
    return WORD.matcher(REPLACED.matcher(text(own)).replaceAll(""))
        .results()
        .map(MatchResult::group)
        .map(word -> own.resolveSibling(word.replaceFirst("^/+", "")).normalize())
        .filter(file -> Files.isRegularFile(file) && !file.equals(own))
        .distinct()
        .toList();
  }

  /**
   * The words of a script's commands. At the start of a path, any variable but {@code $HOME}
   * becomes a dot: it usually holds the script's directory. A path with a variable elsewhere is
   * left out.
   */
  static List<String> words(Path program) {
    String home = Matcher.quoteReplacement(System.getProperty("user.home"));
    String commands = commands(program).replaceAll("~|\\$\\{?HOME\\b\\}?", home);
    return Stream.of(REPLACED.matcher(commands).replaceAll("\\$").split("[^\\w.@%+/$-]+"))
        .filter(word -> word.lastIndexOf('$') <= 0)
        .flatMap(word -> WORD.matcher(word.replace("$..", "..").replace('$', '.')).results())
        .map(MatchResult::group)
        .toList();
  }

  /** Leaves out what {@code echo} prints, and {@code >(…)}, which only filters the output. */
  private static String commands(Path program) {
    String text = isRunByShell(program) ? withoutComments(program) : "";
    return text.replaceAll("\\s#.*", "")
        .replaceAll(">" + PARENTHESES + "|(?<!\\S)echo [^;&|()\\n]*|[\"']", "");
  }

  /**
   * The real paths that names may mean in a script's directory, or in a directory that it names.
   */
  static Stream<Path> find(Path script, List<String> names) {
    return Stream.concat(bases(script), paths(script).filter(Files::isDirectory))
        .flatMap(place -> names.stream().map(place::resolve))
        .filter(file -> Files.isRegularFile(file) && Files.isReadable(file))
        .map(UserProject::real)
        .distinct();
  }

  /** The real paths of the files and directories that a script's words may mean. */
  static Stream<Path> paths(Path script) {
    List<String> words = words(script);
    return bases(script)
        .flatMap(base -> words.stream().map(base::resolve))
        .filter(Files::exists)
        .map(UserProject::real)
        .distinct();
  }

  private static Stream<Path> bases(Path script) {
    return Stream.concat(
        Stream.of(script.getParent()), UserProject.of(script).map(UserProject::directory).stream());
  }

  /** Whether a program is a script that another program replaces, which it need not name. */
  static boolean startsAnother(Path program) {
    return EXEC.matcher(text(program)).find();
  }

  /** Whether a program is a shell script. */
  static boolean is(Path program) {
    return SHELL.matcher(TextFile.firstLine(program)).matches();
  }

  /**
   * A shell also runs a script that names no interpreter, such as {@code run} or {@code env.sh}.
   */
  static boolean isRunByShell(Path program) {
    return is(program)
        || (ProgramFile.namesNoInterpreter(program)
            && program.toString().matches(".*(/[^./]+|\\.sh)"));
  }

  static boolean startsJvm(Path program) {
    return JVM.matcher(commands(program)).find();
  }

  static boolean mentionsJava(Path program) {
    return JAVA.matcher(text(program)).find();
  }

  /** The text of a script without its comments; empty if it is no script. */
  private static String text(Path program) {
    return is(program) ? withoutComments(program) : "";
  }

  private static String withoutComments(Path program) {
    try {
      return Files.size(program) <= MOST_BYTES
          ? COMMENT.matcher(TextFile.read(program)).replaceAll("")
          : "";
    } catch (IOException e) {
      return ""; // it is being saved
    }
  }
}
