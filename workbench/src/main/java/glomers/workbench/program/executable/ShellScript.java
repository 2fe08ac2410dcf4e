package glomers.workbench.program.executable;

import glomers.workbench.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the program that a shell script starts: people edit and build that, not the script. */
final class ShellScript {
  private static final Pattern SHELL = Pattern.compile("#!.*\\b(ba|da|k|z)?sh\\b.*");

  /** What a shell replaces, such as {@code $(dirname "$0")}, {@code ${0%/*}} or {@code $here}. */
  private static final Pattern REPLACED =
      Pattern.compile("\\$\\((?:[^()]|\\([^()]*\\))*\\)|\\$\\{[^}]*\\}|\\$\\w+");

  private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*#.*");
  private static final Pattern WORD = Pattern.compile("[\\w.@%+/-]*\\w");

  /** Such as {@code cd "$here" && exec cargo run}. */
  private static final Pattern EXEC = Pattern.compile("(?m)(^|[;&|])\\s*exec\\s+(?!\\d*[<>])\\S");

  /** The command, or a variable such as {@code $JAVACMD}; not a part of another name or path. */
  private static final Pattern JAVA =
      Pattern.compile("(?<![\\w.])(?<!\\w-)java(?![\\w./-])|\\bJAVA");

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

  /** Whether a program is a script that another program replaces, which it need not name. */
  static boolean startsAnother(Path program) {
    return EXEC.matcher(text(program)).find();
  }

  /** Whether a program is a shell script. */
  static boolean is(Path program) {
    return SHELL.matcher(TextFile.firstLine(program)).matches();
  }

  static boolean mentionsJava(Path program) {
    return JAVA.matcher(text(program)).find();
  }

  /** The text of a script without its comments; empty if it is no script. */
  private static String text(Path program) {
    try {
      return is(program) && Files.size(program) <= MOST_BYTES
          ? COMMENT.matcher(TextFile.read(program)).replaceAll("")
          : "";
    } catch (IOException e) {
      return ""; // it is being saved
    }
  }
}
