package glomers.workbench.text;

import java.util.List;

/** Lists items in a sentence. */
public final class Series {
  private Series() {}

  /** Joins all items, as in {@code 3a, 3b or 3c}. */
  public static String of(List<String> items, String conjunction) {
    int last = items.size() - 1;
    return last < 1
        ? String.join("", items)
        : String.join(", ", items.subList(0, last)) + " " + conjunction + " " + items.get(last);
  }
}
