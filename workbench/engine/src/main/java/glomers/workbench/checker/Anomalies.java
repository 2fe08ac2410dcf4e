package glomers.workbench.checker;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Phrases;
import glomers.workbench.history.Operation;
import glomers.workbench.history.Operation.Type;
import glomers.workbench.history.ReadLog;
import glomers.workbench.history.ReadSnapshot;
import glomers.workbench.network.Crashes;
import glomers.workbench.network.InjectedFault;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Finds anomalies in reads that Jepsen's checker ignores: duplicates, values that were never
 * broadcast, values that a node showed and later did not, and nodes whose final reads differ. The
 * final reads begin after the recovery. The time of a read is its invocation. Not thread-safe.
 */
public final class Anomalies {

  private static final String AS_MANY_ZEROS =
      "showed %s followed by %s. Perhaps the values were appended to a list that was created with"
          + " length n instead of capacity n. In Go, use make([]int, 0, n), because make([]int, n)"
          + " already contains n zeros";

  private final IntFunction<String> nodeOf;
  private final Crashes crashes;
  private final Consumer<Finding> listener;
  private final Set<Long> broadcast = new LinkedHashSet<>();
  private final Set<Long> broadcastAgain = new LinkedHashSet<>();
  private final Map<Integer, Operation> pendingReads = new LinkedHashMap<>(); // by process
  private final Map<String, RegressionTracker> shownBy = new LinkedHashMap<>(); // by node
  private final Map<String, Read> lastReads = new TreeMap<>(); // by node
  private final Map<String, ReadSnapshot> padded = new TreeMap<>(); // by node: its longest read

  private Anomalies(IntFunction<String> nodeOf, Crashes crashes, Consumer<Finding> listener) {
    this.nodeOf = nodeOf;
    this.crashes = crashes;
    this.listener = listener;
  }

  /**
   * Checks a complete history.
   *
   * @param nodeOf the node that a process reads from
   * @param finalReads when the final reads began, in nanoseconds since the operations began
   */
  public static void find(
      Collection<Operation> history,
      IntFunction<String> nodeOf,
      long finalReads,
      Crashes crashes,
      Consumer<Finding> listener) {
    Anomalies anomalies = new Anomalies(nodeOf, crashes, listener);
    history.stream().filter(it -> it.byClient() && it.isOkRead()).forEach(anomalies::keepIfLongest);
    anomalies.padded.values().removeIf(longest -> !isPadded(longest));
    history.stream().filter(Operation::byClient).forEach(anomalies::add);
    anomalies.compareLastReads(finalReads);
  }

  private void keepIfLongest(Operation read) {
    String node = nodeOf.apply(read.process());
    padded.merge(node, read.reading(), (a, b) -> b.length() < a.length() ? a : b);
  }

  private void add(Operation operation) {
    if (operation.isBroadcast()) {
      if (!broadcast.add(operation.broadcastValue()) && operation.type() == Type.INVOKE) {
        broadcastAgain.add(operation.broadcastValue());
      }
    } else if (operation.type() == Type.INVOKE) {
      pendingReads.put(operation.process(), operation);
    } else {
      Operation invocation = pendingReads.remove(operation.process());
      if (operation.isOkRead() && invocation != null) {
        read(nodeOf.apply(operation.process()), new Read(invocation, operation));
      }
    }
  }

  private void read(String node, Read read) {
    lastReads.put(node, read);
    ReadSnapshot reading = read.completion().reading();
    boolean isPadded = padded.containsKey(node);
    Optional<String> zeros = isPadded ? zeros(reading) : Optional.empty();
    // [0, 0] alone can't show such a list, so a longer read is reported instead.
    if (reading.repeated().isPresent() && !(isPadded && reading.values().equals(List.of(0L, 0L)))) {
      OptionalLong own = duplicatedByNodes(reading);
      long value = own.orElse(reading.repeated().getAsLong());
      FindingKind kind =
          own.isPresent() ? FindingKind.DUPLICATED_BY_NODES : FindingKind.DUPLICATE_IN_READ;
      String text = zeros.orElse("showed value " + value + " more than once");
      listener.accept(inRead(node, kind, text, read).withValue(value));
    }
    reading
        .other()
        .map(value ->
            "showed " + value + ", which nobody had broadcast (values must be whole numbers)")
        .ifPresent(text -> listener.accept(inRead(node, FindingKind.UNEXPECTED_VALUE, text, read)));
    RegressionTracker shown = shownBy.computeIfAbsent(node, first -> new RegressionTracker());
    List<Long> fresh = shown.add(read);
    for (Long value : fresh) {
      if (!broadcast.contains(value)) {
        String text =
            zeros
                .filter(_ -> value == 0)
                .orElse("showed value " + value + ", which nobody had broadcast");
        listener.accept(inRead(node, FindingKind.UNEXPECTED_VALUE, text, read).withValue(value));
      }
    }
    long life = // a node that comes back without its values may get them from others
        crashes
            .lastBefore(node, read.completion().time()) // a read may wait for the restart
            .map(InjectedFault::begin)
            .orElse(Long.MIN_VALUE);
    shown.lackedBy(read, life).ifPresent(missing -> reportRegression(missing, node, read));
  }

  /** Returns a value that a read lists twice, although no client has repeated it. */
  private OptionalLong duplicatedByNodes(ReadSnapshot reading) {
    if (!broadcastAgain.contains(reading.repeated().orElseThrow())) {
      return reading.repeated();
    }
    Set<Long> seen = new LinkedHashSet<>();
    return reading.values().stream()
        .filter(value -> !broadcastAgain.contains(value) && !seen.add(value))
        .mapToLong(Long::longValue)
        .findFirst();
  }

  /** A short read may fit by chance, and so may one with ordinary duplicates, like [0, 0, 1, 1]. */
  private static boolean isPadded(ReadSnapshot longest) {
    return zeros(longest).isPresent()
        && longest.values().stream()
            .filter(value -> value != 0)
            .allMatch(new LinkedHashSet<>()::add);
  }

  /**
   * A list that begins with zeros, one for each value; empty if it does not, or if all that it has
   * is the value 0 again and again.
   */
  private static Optional<String> zeros(ReadSnapshot reading) {
    List<Long> shown = reading.values();
    int half = shown.size() / 2;
    return half > 0
            && shown.size() % 2 == 0
            && shown.subList(0, half).stream().allMatch(value -> value == 0)
            && shown.stream().anyMatch(value -> value != 0)
        ? Optional.of(
            AS_MANY_ZEROS.formatted(Phrases.count(half, "zero"), Phrases.count(half, "value")))
        : Optional.empty();
  }

  private void reportRegression(RegressionTracker.Lacking missing, String node, Read read) {
    String others =
        missing.more() == 0
            ? ""
            : ". " + Phrases.count(missing.more(), "other value") + " also disappeared";
    String text =
        "%s showed value %s in the read at %s, but not in the read at %s%s"
            .formatted(node, missing.value(), at(missing.shownBy()), at(read), others);
    List<Read> reads = List.of(missing.shownBy(), read);
    listener.accept(
        about(node, FindingKind.FORGOTTEN_VALUE, text, reads).withValue(missing.value()));
  }

  private void compareLastReads(long finalReads) {
    // The node's final read failed.
    lastReads.values().removeIf(read -> read.completion().time() < finalReads);
    SortedSet<Long> all = new TreeSet<>();
    lastReads.values().forEach(read -> all.addAll(read.completion().reading().values()));
    all.retainAll(broadcast); // no node is to blame for lacking a value that another made up
    lastReads.forEach((node, read) -> {
      List<Long> missing =
          all.stream().filter(value -> !read.completion().reading().contains(value)).toList();
      if (!missing.isEmpty()) {

        String text = "lacked values that other nodes had at the end: " + Phrases.list(missing, 5);
        listener.accept(inRead(node, FindingKind.NOT_EVERYWHERE, text, read));
      }
    });
  }

  private static Finding inRead(String node, FindingKind kind, String text, Read read) {
    return about(
        node, kind, "in the read at " + at(read) + ", " + node + " " + text, List.of(read));
  }

  private static Finding about(String node, FindingKind kind, String text, List<Read> reads) {
    List<Long> times = reads.stream().map(read -> read.invocation().time()).toList();
    OptionalLong repeated = reads.get(0).completion().reading().repeated();
    return new Finding(kind, Optional.of(node), text).about(new Finding.Reads(times, repeated));
  }

  private static String at(Read read) {
    return read.invocation().seconds() + " s";
  }

  /**
   * Detects regressions of one node: values that a read showed and a later read did not. It keeps,
   * for each value, the first read that showed it. A value has the same position in all logs of a
   * node. Not thread-safe.
   */
  private static final class RegressionTracker {
    private final List<Read> first = new ArrayList<>(); // by position

    /** Adds a read. Returns the values that no earlier read showed, in order. */
    List<Long> add(Read read) {
      ReadSnapshot reading = read.completion().reading();
      List<Long> fresh = new ArrayList<>();
      for (int position = first.size(); position < reading.end(); position++) {
        fresh.add(reading.log().valueAt(position));
        first.add(read);
      }
      return fresh;
    }

    /**
     * The values that a read misses, although reads that ended before it began showed them.
     * Immutable.
     *
     * @param value the first of them
     * @param shownBy the first read that showed it
     * @param more the number of the others
     */
    record Lacking(long value, Read shownBy, int more) {}

    /**
     * The values that a read misses; empty if there are none.
     *
     * @param since what was shown before this time does not count
     */
    Optional<Lacking> lackedBy(Read read, long since) {
      ReadLog log = read.completion().reading().log();
      int firstMissing = 0;
      int count = 0;
      for (int position = 0; position < first.size(); position++) {
        boolean shown = position < read.end() && log.has(position);
        Read earlier = first.get(position);
        if (!shown
            && earlier.completion().index() < read.invocation().index()
            && earlier.invocation().time() >= since) {
          firstMissing = count == 0 ? position : firstMissing;
          count++;
        }
      }
      return count == 0
          ? Optional.empty()
          : Optional.of(new Lacking(log.valueAt(firstMissing), first.get(firstMissing), count - 1));
    }
  }
}
