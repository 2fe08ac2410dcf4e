package glomers.workbench.compare;

import com.github.difflib.DiffUtils;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One hunk of the diff between two source listings. Immutable.
 *
 * @param start the zero-based line index at which the hunk starts in the older listing
 * @param gone the number of lines removed from the older listing
 * @param added the number of lines added in the newer listing
 */
record SourceChange(int start, int gone, int added) {
  /** Matches the declaration of a {@code NodeProgram} class; group 1 is the class name. */
  private static final Pattern PROGRAM_CLASS =
      Pattern.compile("(?U)class (\\w+)[^{]*\\bNodeProgram\\b");

  /** Returns all changes, from top to bottom. Renaming the program's class is not a change. */
  static List<SourceChange> between(List<SourceLine> older, List<SourceLine> newer) {
    return DiffUtils.diff(normalise(older), normalise(newer)).getDeltas().stream()
        .map(delta ->
            new SourceChange(
                delta.getSource().getPosition(),
                delta.getSource().size(),
                delta.getTarget().size()))
        .toList();
  }

  /**
   * Removes what the diff should ignore: line numbers and the program's class name. Comments and
   * imports stay flagged as hideable, so that the diff never matches them with lines of code.
   */
  private static List<SourceLine> normalise(List<SourceLine> lines) {
    Matcher program =
        PROGRAM_CLASS.matcher(
            lines.stream().map(SourceLine::text).collect(Collectors.joining("\n")));
    Optional<Pattern> name =
        program.results().findFirst().map(it -> Pattern.compile("\\b" + it.group(1) + "\\b"));
    UnaryOperator<String> unnamed =
        text -> name.map(it -> it.matcher(text).replaceAll("")).orElse(text);
    return lines.stream()
        .map(it -> new SourceLine(it.aside(), 0, unnamed.apply(it.text())))
        .toList();
  }
}
