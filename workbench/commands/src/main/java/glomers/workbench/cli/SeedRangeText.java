package glomers.workbench.cli;

import static glomers.workbench.scenario.Arguments.require;

import glomers.workbench.scenario.SeedRange;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses seed ranges and shards of the command line. */
public final class SeedRangeText {
  private static final Pattern COUNT = Pattern.compile("[0-9]+");
  private static final Pattern RANGE = Pattern.compile("(-?[0-9]+)\\.\\.(-?[0-9]+)");
  private static final Pattern SHARD = Pattern.compile("([0-9]+)/([0-9]+)");

  private SeedRangeText() {}

  /**
   * Parses a range: {@code 1000} is 0 to 999, and {@code 5..9} is 5 to 9.
   *
   * @throws IllegalArgumentException if the text is neither; its message is a text to print after
   *     the flag's name
   */
  public static SeedRange range(String text) {
    if (COUNT.matcher(text).matches()) {
      return SeedRange.count(number(text));
    }
    Matcher range = RANGE.matcher(text);
    require(range.matches(), "must look like 1000 or 5..9, but is '" + text + "'");
    return new SeedRange(number(range.group(1)), number(range.group(2)));
  }

  /**
   * Parses a shard of a range: {@code 0/4} is the first of four.
   *
   * @throws IllegalArgumentException if there is no such shard; its message is a text to print
   *     after the flag's name
   */
  public static SeedRange shard(SeedRange whole, String text) {
    Matcher shard = SHARD.matcher(text);
    require(
        shard.matches(), "must look like 0/4 (the first of four shards), but is '" + text + "'");
    return whole.shard(number(shard.group(1)), number(shard.group(2)));
  }

  private static long number(String digits) {
    try {
      return Long.parseLong(digits);
    } catch (NumberFormatException e) {
      String which = digits.startsWith("-") ? "small" : "large";
      throw new IllegalArgumentException("has a number that is too " + which + ": " + digits, e);
    }
  }
}
