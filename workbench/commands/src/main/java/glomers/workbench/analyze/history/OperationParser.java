package glomers.workbench.analyze.history;

import glomers.workbench.history.HistoryWriter;
import glomers.workbench.history.Operation;
import glomers.workbench.history.Operation.Type;
import glomers.workbench.history.ReadRecorder;
import glomers.workbench.history.ReadSnapshot;
import glomers.workbench.message.AnyValues;
import glomers.workbench.message.LongList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the entries of a stored history to operations, independent of the file format. It also
 * checks their order, so each history needs its own parser. Not thread-safe.
 */
final class OperationParser {
  /** How many characters of a wrong value an error quotes. */
  private static final int MAX_QUOTED = 80;

  private final String file;
  // By process; each process reads one node.
  private final Map<Integer, ReadRecorder> readings = new LinkedHashMap<>();
  // By index, for reads stored as differences.
  private final Map<Long, ReadSnapshot> reads = new LinkedHashMap<>();
  // By index, for reads that are not in the log's order.
  private final Map<Long, LongList> otherOrders = new LinkedHashMap<>();
  private LongList lastShown = new LongList(new long[0], 0);
  private long line;
  private long position;
  private long lastIndex = -1;
  private long finalReads = Long.MAX_VALUE;

  /**
   * @param file the name of the history in error messages
   */
  OperationParser(String file) {
    this.file = file;
  }

  /**
   * Converts the next entry.
   *
   * @param line its line, for errors
   * @param entry its fields by name; values are maps, lists, strings, numbers, booleans and null
   */
  Operation parse(long line, Map<String, ?> entry) throws MalformedHistoryException {
    this.line = line;
    long index = index(entry.get("index"));
    Type type = type(entry);
    int process = process(entry);
    String function = text(entry, "f");
    Object value = entry.get("value");
    if (process != Operation.NEMESIS) {
      value = clientValue(type, function, process, value);
    }
    if (value instanceof ReadSnapshot reading) {
      reads.put(index, reading);
      if (!reading.list().isSameAs(lastShown)) {
        otherOrders.put(index, lastShown.copy());
      }
    }
    position++;
    lastIndex = index;
    long time = number("time", "a whole number of nanoseconds", entry.get("time"));
    if (Boolean.TRUE.equals(entry.get("final?"))) {
      finalReads = Math.min(finalReads, time);
    }
    return new Operation(
        index,
        time,
        process,
        type,
        function,
        Optional.ofNullable(value),
        Optional.ofNullable(entry.get("error")));
  }

  long finalReads() {
    return finalReads;
  }

  /** The number of operations so far. */
  long count() {
    return position;
  }

  MalformedHistoryException malformed(long line, String problem) {
    return new MalformedHistoryException(file, line, problem);
  }

  static String abbreviated(Object value) {
    String text = value instanceof String string ? '"' + string + '"' : String.valueOf(value);
    return text.length() <= MAX_QUOTED ? text : text.substring(0, MAX_QUOTED) + "...";
  }

  /** The index of an entry. Jepsen writes -1 if it has assigned none. */
  private long index(Object given) throws MalformedHistoryException {
    long index = given == null ? -1 : number("index", "a whole number", given);
    if (index < 0) {
      index = position;
    }
    if (index <= lastIndex) {
      throw malformed(
          line,
          "\"index\" must increase from line to line, but " + index + " follows " + lastIndex);
    }
    return index;
  }

  private Type type(Map<String, ?> entry) throws MalformedHistoryException {
    Object given = entry.get("type");
    for (Type type : Type.values()) {
      if (type.toString().equals(given)) {
        return type;
      }
    }
    throw wrong("type", "one of " + Arrays.toString(Type.values()), given);
  }

  private int process(Map<String, ?> entry) throws MalformedHistoryException {
    Object given = entry.get("process");
    if ("nemesis".equals(given)) {
      return Operation.NEMESIS;
    }
    String expected = "\"nemesis\" or a whole number from 0 to " + Integer.MAX_VALUE;
    long process = number("process", expected, given);
    if (process < 0 || process > Integer.MAX_VALUE) {
      throw wrong("process", expected, given);
    }
    return (int) process;
  }

  private Object clientValue(Type type, String function, int process, Object value)
      throws MalformedHistoryException {
    return switch (function) {
      case Operation.BROADCAST -> number("the value of a broadcast", "a whole number", value);
      case Operation.READ -> type == Type.OK ? reading(process, value) : value;
      default ->
          throw wrong(
              "f", "\"broadcast\" or \"read\" (other workloads are not supported)", function);
    };
  }

  private ReadSnapshot reading(int process, Object value) throws MalformedHistoryException {
    List<?> shown =
        value instanceof Map<?, ?> difference && difference.containsKey(HistoryWriter.OF)
            ? sum(difference)
            : AnyValues.of(list("the value of a read", value == null ? List.of() : value));
    lastShown = LongList.of(shown);
    return readings.computeIfAbsent(process, p -> new ReadRecorder()).add(shown);
  }

  /** Restores a read that {@link HistoryWriter} stored as a difference from an earlier one. */
  private LongList sum(Map<?, ?> difference) throws MalformedHistoryException {
    long of =
        number(
            HistoryWriter.OF,
            "the index of the earlier read that this one is based on",
            difference.get(HistoryWriter.OF));
    ReadSnapshot before = reads.get(of);
    if (before == null) {
      throw wrong(HistoryWriter.OF, "the index of an earlier successful read", of);
    }
    long first = number(HistoryWriter.FIRST, "a whole number", difference.get(HistoryWriter.FIRST));
    LongList shown = otherOrders.containsKey(of) ? otherOrders.get(of) : before.list();
    if (first < 0 || first > shown.size()) {
      throw wrong(
          HistoryWriter.FIRST, "0 to " + shown.size() + " (the size of the earlier read)", first);
    }
    LongList then = numbers(HistoryWriter.THEN, difference.get(HistoryWriter.THEN));
    long[] all = new long[(int) first + then.size()];
    Arrays.setAll(all, i -> i < first ? shown.getLong(i) : then.getLong(i - (int) first));
    return new LongList(all, all.length);
  }

  private LongList numbers(String field, Object value) throws MalformedHistoryException {
    Collection<?> elements = list(field, value);
    long[] numbers = new long[elements.size()];
    int count = 0;
    for (Object element : elements) {
      numbers[count++] = number("a value in a read", "a whole number", element);
    }
    return new LongList(numbers, count);
  }

  private Collection<?> list(String field, Object value) throws MalformedHistoryException {
    if (value instanceof Collection<?> elements) {
      return elements;
    }
    throw wrong(field, "a list", value);
  }

  private String text(Map<String, ?> entry, String field) throws MalformedHistoryException {
    if (entry.get(field) instanceof String text) {
      return text;
    }
    throw wrong(field, "a name", entry.get(field));
  }

  private long number(String field, String expected, Object given)
      throws MalformedHistoryException {
    if (AnyValues.isLong(given)) {
      return ((Number) given).longValue();
    }
    throw wrong(field, expected, given);
  }

  private MalformedHistoryException wrong(String field, String expected, Object given) {
    String found = given == null ? "missing" : abbreviated(given);
    String name = field.contains(" ") ? field : '"' + field + '"';
    return malformed(line, name + " is " + found + "; expected " + expected);
  }
}
