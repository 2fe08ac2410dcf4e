package glomers.workbench.finding;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the findings of a test. For each kind and node, the first finding is kept and the others
 * are counted. The number of kept findings is bounded, since a program can invent any number of
 * node names; beyond the bound, findings are only counted. Not thread-safe.
 */
public final class Findings implements FindingListener {
  /** The maximum number of findings that are kept. */
  static final int MOST_KEPT = 5_000;

  private final Map<List<Object>, Finding> first = new LinkedHashMap<>();
  private final Map<List<Object>, Integer> counts = new LinkedHashMap<>();
  private long left;

  public void add(FindingKind kind, String message) {
    add(new Finding(kind, message));
  }

  public List<Finding> list() {
    List<Finding> list = new ArrayList<>();
    first.forEach((key, finding) -> {
      int count = counts.get(key);
      String times = count == 1 ? "" : " (" + finding.what().times(count) + ")";
      list.add(finding.withMessage(finding.message() + times));
    });
    if (left > 0) {
      String text = "this list omits " + Phrases.count(left, "more finding");
      list.add(new Finding(FindingKind.MORE_FINDINGS, text));
    }
    return list;
  }

  @Override
  public void add(Finding finding) {
    List<Object> key = List.of(finding.what(), finding.node());
    if (!first.containsKey(key)) {
      if (first.size() == MOST_KEPT) {
        left++;
        return;
      }
      first.put(key, finding);
    }
    counts.merge(key, 1, Integer::sum);
  }
}
