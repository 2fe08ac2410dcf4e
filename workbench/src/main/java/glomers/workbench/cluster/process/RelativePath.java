package glomers.workbench.cluster.process;

import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Language.Trait;
import glomers.workbench.program.language.Languages;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Explains why a node does not find a file that its path names from another directory. */
final class RelativePath {
  private static final String ELSEWHERE =
      " Nodes start in the temporary directory, as in Maelstrom, so a relative path does not lead"
          + " to the program's own files. ";

  private static final String IN_SCRIPT =
      "In a script, cd \"$(dirname \"$0\")\" goes to them first.";

  /** What a shell, or a tool that it starts, says; bash makes some of the paths absolute. */
  private static final Pattern SHELL =
      Pattern.compile(
          ".*: ((?!/)|%s/)\\S+: No such file or directory|.*: (?!/)\\S*/\\S*: not found|.*: can't cd to (?!/).*"
              .formatted(Pattern.quote(Path.of(System.getProperty("java.io.tmpdir")).toString())));

  private RelativePath() {}

  /** A text that begins with a space; empty if the log of a node has no such error. */
  static String advice(List<String> log, Optional<Language> language) {
    if (log.stream().anyMatch(SHELL.asMatchPredicate())) {
      return ELSEWHERE + IN_SCRIPT;
    }
    return log.stream().anyMatch(line -> Languages.anyMatches(Trait.ELSEWHERE, line))
        ? ELSEWHERE
            + language
                .flatMap(known -> known.text(Trait.OWN_DIRECTORY))
                .map(name -> "Begin it with their directory: " + name + ".")
                .orElse(IN_SCRIPT)
        : "";
  }
}
