package glomers.workbench.program.executable;

import glomers.workbench.program.language.Language;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a build tool printed. Immutable. */
record BuildLog(String text) {
  /** A line that says that it compiled or linked something. */
  private static final Pattern WORK =
      Pattern.compile("\\s*(\\[[^]]*\\] )?(Building|Compiling|Linking)\\b.*");

  /** Lines that say that there was nothing to do, perhaps for which file or in which directory. */
  private static final List<Pattern> IDLE =
      List.of(
          Pattern.compile("(?i).*\\b(nothing to (be done|build|compile|do)|no work to do)\\b.*"),
          Pattern.compile("(?i)(.*\\b\\d+ up-to-date|up to date)"),
          Pattern.compile(".*: [`'‘](?<file>.+)['’] is up to date\\.?"),
          Pattern.compile("\\[100%\\] Built target (?<file>.+)"),
          Pattern.compile(".*\\[compared for emit\\].*"),
          Pattern.compile("\\s*Finished `?(?<directory>release)\\b.*"),
          Pattern.compile("\\s*Finished `?dev\\b.*(?<directory>debug).*"));

  /** Whether it says that a program needed no build. */
  boolean saysUpToDate(Path program) {
    return text.lines().noneMatch(line -> WORK.matcher(line).matches())
        && IDLE.stream()
            .anyMatch(
                idle -> text.lines().map(idle::matcher).anyMatch(line -> isAbout(line, program)));
  }

  private static boolean isAbout(Matcher line, Path program) {
    return line.matches()
        && isNamed(line, "file", program.getFileName())
        && isNamed(line, "directory", program.toAbsolutePath().getParent().getFileName());
  }

  private static boolean isNamed(Matcher line, String group, Path name) {
    Optional<String> named = Language.group(line, group);
    return named.isEmpty() || named.get().equals(String.valueOf(name));
  }
}
