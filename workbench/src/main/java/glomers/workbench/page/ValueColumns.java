package glomers.workbench.page;

import glomers.workbench.checker.SetFull;
import glomers.workbench.checker.SetFull.ValueFate;
import glomers.workbench.explain.Possession;
import glomers.workbench.explain.Possession.Holding;
import glomers.workbench.explain.TracedRun;
import glomers.workbench.history.Operation;
import glomers.workbench.journal.Column;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The values of a run as columns: {@code run.js} describes them. */
final class ValueColumns {
  /** How many stale values have a column in any case. */
  private static final int MOST_STALE = 1_000;

  /** In the order in which pages number them. */
  private static final List<SetFull.Fate> FATES =
      List.of(SetFull.Fate.STABLE, SetFull.Fate.STALE, SetFull.Fate.LOST, SetFull.Fate.NEVER_READ);

  private ValueColumns() {}

  /**
   * What became of the values, and when each node first had each. If there are too many values,
   * there are columns only for those that were lost, for the most stale ones, and for every so many
   * of the others.
   *
   * @param run empty if it is not known which values messages carried
   */
  static Map<String, Object> of(
      Collection<Operation> history, Optional<TracedRun> run, List<String> nodes)
      throws IOException {
    List<ValueFate> all = SetFull.fates(history);
    int starts = 1 + run.map(traced -> traced.crashes().faults().size()).orElse(0);
    int most = Math.max(1, RunData.MAX_CELLS / Math.max(1, nodes.size() * starts));
    int step = (all.size() + most - 1) / most;
    Set<ValueFate> worst =
        all.stream()
            .filter(fate -> fate.fate() == SetFull.Fate.STALE)
            .sorted(Comparator.comparingLong(fate -> -fate.latencyMillis().orElseThrow()))
            .limit(MOST_STALE)
            .collect(Collectors.toSet());
    List<ValueFate> fates = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      ValueFate fate = all.get(i);
      if (step <= 1 || i % step == 0 || fate.fate() == SetFull.Fate.LOST || worst.contains(fate)) {
        fates.add(fate);
      }
    }
    return of(fates, all.size(), run, nodes);
  }

  /**
   * The same for given values.
   *
   * @param total how many values there were in the run
   */
  static Map<String, Object> of(
      List<ValueFate> fates, int total, Optional<TracedRun> run, List<String> nodes)
      throws IOException {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("total", total);
    map.put("value", fates.stream().map(ValueFate::value).toList());
    map.put("fate", fates.stream().map(fate -> FATES.indexOf(fate.fate())).toList());
    map.put("known", fates.stream().map(fate -> RunData.micros(fate.known())).toList());
    map.put("latency", fates.stream().map(fate -> fate.latencyMillis().orElse(-1)).toList());
    if (run.isPresent()) {
      List<List<Long>> had = new ArrayList<>();
      Map<Integer, List<List<long[]>>> held = new LinkedHashMap<>();
      for (String node : nodes) {
        List<List<Holding>> own =
            fates.stream().map(fate -> run.get().possession().of(node, fate.value())).toList();
        if (!run.get().crashes().of(node).isEmpty()) {
          held.put(had.size(), own.stream().map(ValueColumns::times).toList());
        }
        had.add(
            own.stream()
                .map(all -> all.isEmpty() ? Column.NONE : RunData.micros(all.get(0).from()))
                .toList());
      }
      map.put("had", had);
      if (!held.isEmpty()) {
        map.put("held", held);
      }
    }
    return map;
  }

  private static List<long[]> times(List<Holding> held) {
    return held.stream()
        .map(each -> new long[] {RunData.micros(each.from()), until(each)})
        .toList();
  }

  private static long until(Holding held) {
    return held.until() == Possession.NEVER ? Column.NONE : RunData.micros(held.until());
  }
}
