package glomers.workbench.text;

import java.util.ArrayList;
import java.util.List;

/** Formats tables, making each column just wide enough for its contents. */
public final class Columns {
  private Columns() {}

  /** Formats a table of figures, aligning the first column left and the others right. */
  public static List<String> ofFigures(List<List<String>> rows) {
    return of(rows, "  ", true);
  }

  /** Formats a table with one right-aligned number column, then left-aligned text columns. */
  public static List<String> ofTexts(List<List<String>> rows) {
    return of(rows, " | ", false);
  }

  private static List<String> of(List<List<String>> rows, String gap, boolean areFigures) {
    List<String> formats = new ArrayList<>();
    for (int i = 0; i < rows.get(0).size(); i++) {
      int column = i;
      int width = rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
      boolean isFlushLeft = (column == 0) == areFigures;
      formats.add("%" + (isFlushLeft ? "-" : "") + Math.max(1, width) + "s");
    }
    String format = String.join(gap, formats);
    return rows.stream().map(row -> format.formatted(row.toArray()).stripTrailing()).toList();
  }
}
