package glomers.workbench.text;

import java.util.List;
import java.util.StringJoiner;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/** Formats tables, making each column just wide enough for its contents. */
public final class Columns {
  private static final Pattern COLOUR = Pattern.compile("\\e\\[\\d+m");

  private Columns() {}

  /** Formats a table of figures, aligning the first column left and the others right. */
  public static List<String> ofFigures(List<List<String>> rows) {
    return of(rows, "  ", column -> column == 0);
  }

  /** Formats a table with one right-aligned number column, then left-aligned text columns. */
  public static List<String> ofTexts(List<List<String>> rows) {
    return of(rows, " | ", column -> column > 0);
  }

  /** Formats a table, aligning all columns left. */
  public static List<String> ofWords(List<List<String>> rows) {
    return of(rows, "  ", column -> true);
  }

  /** Formats a table, aligning all columns right. */
  public static List<String> ofNumbers(List<List<String>> rows) {
    return of(rows, "  ", column -> false);
  }

  /** Returns the number of characters in a text, without the escape sequences that colour it. */
  public static int width(String text) {
    return COLOUR.matcher(text).replaceAll("").length();
  }

  private static List<String> of(List<List<String>> rows, String gap, IntPredicate isFlushLeft) {
    List<StringJoiner> lines = rows.stream().map(_ -> new StringJoiner(gap)).toList();
    for (int i = 0; i < rows.get(0).size(); i++) {
      int column = i;
      int width = rows.stream().mapToInt(row -> width(row.get(column))).reduce(1, Math::max);
      for (int row = 0; row < rows.size(); row++) {
        String cell = rows.get(row).get(column);
        String padding = " ".repeat(width - width(cell));
        lines.get(row).add(isFlushLeft.test(column) ? cell + padding : padding + cell);
      }
    }
    return lines.stream().map(line -> line.toString().stripTrailing()).toList();
  }
}
