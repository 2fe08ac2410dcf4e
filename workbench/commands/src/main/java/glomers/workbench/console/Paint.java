package glomers.workbench.console;

import static java.util.regex.Matcher.quoteReplacement;

import glomers.workbench.checker.Verdict;
import glomers.workbench.report.VerdictText;
import java.util.Collection;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.IStyle;
import picocli.CommandLine.Help.Ansi.Style;

/** Colours verdicts and the names of findings. Immutable. */
public record Paint(Ansi ansi) {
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

  /** Returns a text in the colour of a verdict. */
  public String as(Verdict verdict, String text) {
    return paint(text, colour(verdict));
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
