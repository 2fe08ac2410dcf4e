package glomers.workbench.page;

import com.github.difflib.DiffUtils;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A place where two listings differ. Immutable.
 *
 * @param start how many lines of the older listing stand above it
 * @param gone how many lines only the older listing has there
 * @param added how many lines only the newer listing has there
 */
record SourceChange(int start, int gone, int added) {
  /** The class that is the program. Its name is no part of what it does. */
  private static final Pattern PROGRAM = Pattern.compile("class (\\w+)[^{]*\\bNodeProgram\\b");

  /** All changes, from top to bottom. Another name of the program's class is not a change. */
  static List<SourceChange> between(List<SourceLine> older, List<SourceLine> newer) {
    return DiffUtils.diff(comparable(older), comparable(newer)).getDeltas().stream()
        .map(
            it ->
                new SourceChange(
                    it.getSource().getPosition(), it.getSource().size(), it.getTarget().size()))
        .toList();
  }

  /**
   * The lines without their numbers and the program's name. A comment never equals code, so the
   * page can hide comments without breaking up a row.
   */
  private static List<SourceLine> comparable(List<SourceLine> lines) {
    Matcher program =
        PROGRAM.matcher(lines.stream().map(SourceLine::text).collect(Collectors.joining("\n")));
    Optional<Pattern> name =
        program.results().findFirst().map(it -> Pattern.compile("\\b" + it.group(1) + "\\b"));
    UnaryOperator<String> unnamed =
        text -> name.map(it -> it.matcher(text).replaceAll("")).orElse(text);
    return lines.stream()
        .map(it -> new SourceLine(it.aside(), 0, unnamed.apply(it.text())))
        .toList();
  }
}
