package glomers.workbench.history;

import glomers.workbench.finding.Phrases;
import glomers.workbench.message.LongList;
import glomers.workbench.text.DeepJson;
import glomers.workbench.text.Printable;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import tools.jackson.databind.json.JsonMapper;

/**
 * The values that one read showed: a prefix of a {@link ReadLog}. The set of values never changes,
 * although the log grows. Not thread-safe.
 */
public final class ReadSnapshot {
  /** How much of a value that is no {@code long} is quoted, in characters. */
  private static final int MAX_TEXT = 80;

  private static final int MAX_LISTED = 12;

  private static final JsonMapper JSON = new JsonMapper(DeepJson.ofRecords().build());

  private final ReadLog log;
  private final int end;
  private final OptionalLong repeated;
  // The original list, if it has duplicates, or values that are no longs; null if not kept.
  private List<?> shown;
  private Optional<String> other = Optional.empty();

  /**
   * @param end the position after the last value
   * @param repeated the first value that was shown more than once, if there is one
   */
  ReadSnapshot(ReadLog log, int end, OptionalLong repeated) {
    this.log = log;
    this.end = end;
    this.repeated = repeated;
  }

  /** The log. Of two reads with the same log, one is a prefix of the other. */
  public ReadLog log() {
    return log;
  }

  /** The position in the log after the last value that was shown. */
  public int end() {
    return end;
  }

  /** The number of distinct values. */
  public int size() {
    return end - log.lacking();
  }

  /** The number of {@link #all} values, without making their list. */
  public int length() {
    return shown == null ? size() : shown.size();
  }

  /** The first value that was shown more than once, if there is one. */
  public OptionalLong repeated() {
    return repeated;
  }

  /** The first value that is no {@code long}, if there is one, as JSON. Nobody broadcast it. */
  public Optional<String> other() {
    return other;
  }

  /** Whether the read showed a value. */
  public boolean contains(long value) {
    int position = log.positionOf(value);
    return position >= 0 && position < end;
  }

  /**
   * All longs, in the log's order. A read with duplicates returns them as they were shown. But if
   * there were very many such reads, the later ones return each value once, in the log's order.
   */
  public List<Long> values() {
    return list();
  }

  /** All values, of any kind. Of very many reads with other values than longs, only the longs. */
  public List<?> all() {
    return shown == null ? list() : shown;
  }

  /**
   * Passes each of the {@link #values} to a consumer.
   *
   * @param from how many values at the start to skip
   */
  void forEach(int from, LongConsumer each) {
    LongList list = list();
    for (int i = from; i < list.size(); i++) {
      each.accept(list.getLong(i));
    }
  }

  /** The {@link #values}, backed by an array. */
  public LongList list() {
    if (shown != null) {
      return LongList.of(shown);
    }
    long[] array = new long[size()];
    int count = 0;
    for (int position = 0; position < end; position++) {
      if (log.has(position)) {
        array[count++] = log.valueAt(position);
      }
    }
    return new LongList(array, count);
  }

  void keep(List<?> asShown) {
    shown = asShown;
    if (!(asShown instanceof LongList)) {
      other =
          asShown.stream()
              .filter(value -> !(value instanceof Long))
              .map(ReadSnapshot::text)
              .findFirst();
    }
  }

  void forgetOriginal() {
    shown = null;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ReadSnapshot reading && all().equals(reading.all());
  }

  @Override
  public int hashCode() {
    return all().hashCode();
  }

  /** Lists the first values for people, and counts the others. */
  @Override
  public String toString() {
    return Phrases.list(all().stream().map(ReadSnapshot::text).toList(), MAX_LISTED);
  }

  private static String text(Object value) {
    return value instanceof Long
        ? value.toString()
        : Printable.text(JSON.writeValueAsString(value), MAX_TEXT);
  }
}
