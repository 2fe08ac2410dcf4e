package glomers.workbench.page;

import glomers.workbench.checker.SetFull;
import glomers.workbench.checker.SetFull.ValueFate;
import glomers.workbench.history.Operation;
import glomers.workbench.journal.Column;
import glomers.workbench.values.Possession;
import glomers.workbench.values.Possession.Holding;
import glomers.workbench.values.TracedRun;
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
import java.util.stream.Stream;

/** Converts a run's broadcast values to columnar page data. {@code run.js} documents the format. */
public final class ValueColumns {
  /** How many of the stalest values are always kept when a page can't hold all values. */
  private static final int MAX_STALE = 1_000;

  /**
   * The possible outcomes for a value. The page data refers to each outcome by its index here, and
   * counts every missing value as lost.
   */
  private static final List<SetFull.Fate> FATES =
      List.of(SetFull.Fate.STABLE, SetFull.Fate.STALE, SetFull.Fate.LOST, SetFull.Fate.NEVER_READ);

  private ValueColumns() {}

  /**
   * Returns columns with each value's outcome and its arrival time at each node. A large run is
   * sampled, but lost values, the first missing ones, and the stale values with the highest latency
   * are always included.
   *
   * @param run the source of the arrival times; if empty, those times are omitted
   */
  public static Map<String, Object> of(
      Collection<Operation> history, Optional<TracedRun> run, List<String> nodes)
      throws IOException {
    List<ValueFate> all = SetFull.fates(history);
    int starts = 1 + run.map(traced -> traced.crashes().faults().size()).orElse(0);
    int maxValues = Math.max(1, RunData.MAX_CELLS / Math.max(1, nodes.size() * starts));
    int stride = (all.size() + maxValues - 1) / maxValues;
    Set<ValueFate> stalest =
        all.stream()
            .filter(fate -> fate.fate() == SetFull.Fate.STALE)
            .sorted(Comparator.comparingLong(fate -> -fate.latencyMillis().orElseThrow()))
            .limit(MAX_STALE)
            .collect(Collectors.toSet());
    Set<Long> missing = missing(run).limit(MAX_STALE).collect(Collectors.toSet());
    List<ValueFate> fates = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      ValueFate fate = all.get(i);
      if (stride <= 1
          || i % stride == 0
          || fate.fate() == SetFull.Fate.LOST
          || missing.contains(fate.value())
          || stalest.contains(fate)) {
        fates.add(fate);
      }
    }
    return of(fates, all.size(), run, nodes);
  }

  /**
   * Returns the columns for exactly the given values, without sampling.
   *
   * @param total the number of values in the run, including any that were left out
   */
  public static Map<String, Object> of(
      List<ValueFate> fates, int total, Optional<TracedRun> run, List<String> nodes)
      throws IOException {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("total", total);
    map.put("value", fates.stream().map(ValueFate::value).toList());
    Set<Long> missing = missing(run).collect(Collectors.toSet());
    map.put("fate", fates.stream().map(fate -> index(fate, missing)).toList());
    map.put("known", fates.stream().map(fate -> RunData.micros(fate.known())).toList());
    map.put("latency", fates.stream().map(fate -> fate.latencyMillis().orElse(-1)).toList());
    if (run.isPresent()) {
      List<List<Long>> had = new ArrayList<>();
      Map<Integer, List<List<long[]>>> held = new LinkedHashMap<>();
      for (String node : nodes) {
        List<List<Holding>> holdings =
            fates.stream().map(fate -> run.get().held(node, fate.value())).toList();
        if (holdings.stream()
            .flatMap(List::stream)
            .anyMatch(it -> it.until() != Possession.NEVER)) {
          held.put(had.size(), holdings.stream().map(ValueColumns::times).toList());
        }
        had.add(
            holdings.stream()
                .map(all -> all.isEmpty() ? Column.NONE : RunData.micros(all.get(0).from()))
                .toList());
      }
      map.put("had", had);
      map.put(
          "unread",
          nodes.stream()
              .filter(node -> run.get().finalReads().shown(node).isEmpty())
              .map(nodes::indexOf)
              .toList());
      map.put(
          "tooLate",
          run.get().broadcastsBehindCrashes().stream()
              .map(call ->
                  new long[] {
                    nodes.indexOf(call.node()),
                    call.begin().broadcastValue(),
                    RunData.micros(call.begin().time())
                  })
              .toList());
      if (!held.isEmpty()) {
        map.put("held", held);
      }
    }
    return map;
  }

  private static Stream<Long> missing(Optional<TracedRun> run) {
    return run.stream().flatMap(traced -> traced.finalReads().missing().stream());
  }

  private static int index(ValueFate fate, Set<Long> missing) {
    return FATES.indexOf(missing.contains(fate.value()) ? SetFull.Fate.LOST : fate.fate());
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
