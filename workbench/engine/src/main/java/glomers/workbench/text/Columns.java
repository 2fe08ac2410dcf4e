package glomers.workbench.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/** Formats tables, making each column just wide enough for its contents. */
public final class Columns {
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

  private static List<String> of(List<List<String>> rows, String gap, IntPredicate isFlushLeft) {
    List<String> formats = new ArrayList<>();
    for (int i = 0; i < rows.get(0).size(); i++) {
      int column = i;
      int width = rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
      formats.add("%" + (isFlushLeft.test(column) ? "-" : "") + Math.max(1, width) + "s");
    }
    String format = String.join(gap, formats);
    return rows.stream().map(row -> format.formatted(row.toArray()).stripTrailing()).toList();
  }
}
