package glomers.workbench.console;

import static java.util.regex.Matcher.quoteReplacement;

import glomers.workbench.checker.Verdict;
import glomers.workbench.report.VerdictText;
import java.util.Collection;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.IStyle;
import picocli.CommandLine.Help.Ansi.Style;

/** Colours verdicts and the names of findings. Immutable. */
public record Paint(Ansi ansi) {
  private static final Pattern CELL =
      Pattern.compile("(?m)^(.{9,14} )(valid|invalid|unknown)(?= +[\\d-])");
  private static final Pattern GRID_CELL = Pattern.compile("(valid|invalid|unknown)|\\d+ missing");

  /** For STDOUT. */
  public static Paint stdout() {
    return new Paint(Terminal.ansi());
  }

  /** The last line, for a verdict. */
  public String lastLine(Verdict verdict) {
    return paint(VerdictText.lastLine(verdict), colour(verdict), Style.bold);
  }

  /** The same, unless the verdict on the targets is worse. */
  public String lastLine(Verdict verdict, Verdict targets) {
    return verdict.and(targets) == verdict
        ? lastLine(verdict)
        : paint(VerdictText.lastLine(verdict, targets), colour(targets), Style.bold);
  }

  /** The last line of a run that the user stopped. */
  public String stopped() {
    return paint(VerdictText.STOPPED, Style.fg_yellow, Style.bold);
  }

  /**
   * A block of lines, each of which begins with a name. In a valid run, nothing is bad.
   *
   * @param bad the names to colour as bad
   */
  public String block(String text, Verdict verdict, Collection<String> bad) {
    if (!ansi.enabled() || verdict == Verdict.VALID) {
      return text;
    }
    String names =
        Stream.concat(bad.stream(), Stream.of("why", "finding", "fails"))
            .distinct()
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    return Pattern.compile("(?m)^(  )(" + names + ")(?=[ \n])")
        .matcher(text)
        .replaceAll(
            found -> quoteReplacement(found.group(1) + paint(found.group(2), Style.fg_red)));
  }

  /** A table with verdicts in its second column. */
  public String table(String text) {
    if (!ansi.enabled()) {
      return text;
    }
    return CELL.matcher(text)
        .replaceAll(found ->
            quoteReplacement(
                found.group(1) + paint(found.group(2), colour(verdict(found.group(2))))));
  }

  /** Colours the verdicts and the counts of missing values in a line of a grid. */
  public String cells(String line) {
    return GRID_CELL
        .matcher(line)
        .replaceAll(it ->
            paint(it.group(), colour(it.group(1) == null ? Verdict.INVALID : verdict(it.group()))));
  }

  private static Verdict verdict(String word) {
    return Verdict.valueOf(word.toUpperCase(Locale.ROOT));
  }

  private static Style colour(Verdict verdict) {
    return switch (verdict) {
      case VALID -> Style.fg_green;
      case INVALID -> Style.fg_red;
      case UNKNOWN -> Style.fg_yellow;
    };
  }

  private String paint(String text, IStyle... styles) {
    return ansi.enabled() ? Style.on(styles) + text + Style.reset.on() : text;
  }
}
