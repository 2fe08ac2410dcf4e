package glomers.workbench.history;

import glomers.workbench.message.LongList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Records the reads of one node in a compact form. Not thread-safe. */
public final class ReadRecorder {
  /** The maximum {@link #size} of what is kept in its original form, over all reads. */
  static final int MOST_KEPT = 250_000;

  private final ValueIndex values = new ValueIndex();
  private final Map<Positions, ReadLog> logs = new LinkedHashMap<>(); // by the missing values
  private final ReadLog whole = new ReadLog(values, Positions.NONE);
  // The previous read, if it is kept in its original form.
  private Optional<ReadSnapshot> lastKept = Optional.empty();
  private long kept;

  public ReadRecorder() {
    logs.put(Positions.NONE, whole);
  }

  /**
   * Records a read.
   *
   * @param shown the values in the reply, including duplicates, and values that are no longs
   */
  public ReadSnapshot add(List<?> shown) {
    forgetOriginal();
    LongList list = LongList.of(shown);
    int same = values.samePrefix(list);
    ReadSnapshot reading =
        same == list.size()
            ? new ReadSnapshot(whole, same, OptionalLong.empty())
            : addInAnyOrder(list, same);
    if (reading.repeated().isPresent() || list.size() < shown.size()) {
      reading.keep(list.size() < shown.size() ? shown : list.copy());
      kept += size(shown);
      lastKept = Optional.of(reading);
    }
    return reading;
  }

  /** The number of longs, or of all characters if there are other values. */
  private static long size(List<?> shown) {
    return shown instanceof LongList
        ? shown.size()
        : shown.stream().mapToLong(value -> String.valueOf(value).length()).sum();
  }

  private ReadSnapshot addInAnyOrder(LongList list, int same) {
    BitSet present = new BitSet(values.size());
    present.set(0, same);
    OptionalLong repeated = OptionalLong.empty();
    for (int i = same; i < list.size(); i++) {
      long value = list.getLong(i);
      int position = values.positionOf(value);
      position = position < 0 ? values.add(value) : position;
      if (!present.get(position)) {
        present.set(position);
      } else if (repeated.isEmpty()) {
        repeated = OptionalLong.of(value);
      }
    }
    int end = present.length();
    present.flip(0, end);
    Positions lacking = Positions.of(present);
    ReadLog log = logs.computeIfAbsent(lacking, key -> new ReadLog(values, key));
    return new ReadSnapshot(log, end, repeated);
  }

  /**
   * Drops the original form of the previous read if the maximum is exceeded. It has been written to
   * the history file by now.
   */
  private void forgetOriginal() {
    if (kept > MOST_KEPT) {
      lastKept.ifPresent(ReadSnapshot::forgetOriginal);
    }
    lastKept = Optional.empty();
  }
}
