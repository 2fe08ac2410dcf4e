package glomers.workbench.journal;

/**
 * Statistics about the integers at one JSON path, such as {@code .messages[]}, in the messages of
 * one type. The integers may be broadcast values or something else, such as counters, round numbers
 * or timestamps. Not thread-safe.
 */
public final class NumberPath {
  private final String path;
  private final boolean isProtocolPath;
  private boolean hasValues = true;
  private long count;
  private long min = Long.MAX_VALUE;
  private long max = Long.MIN_VALUE;

  NumberPath(String type, String path) {
    this.path = path;
    isProtocolPath = isProtocolPath(type, path);
  }

  /** Whether the protocol itself puts broadcast values at this path, as in {@code .messages[]}. */
  static boolean isProtocolPath(String type, String path) {
    return path.equals(".messages[]") || (type.equals("broadcast") && path.equals(".message"));
  }

  void add(long[] numbers) {
    count += numbers.length;
    for (long number : numbers) {
      min = Math.min(min, number);
      max = Math.max(max, number);
    }
  }

  /** Returns the path from the root of the message body, such as {@code .messages[]}. */
  public String path() {
    return path;
  }

  /** Returns the number of integers seen at this path. */
  public long count() {
    return count;
  }

  /** Whether at least two different integers were seen at this path. */
  public boolean varies() {
    return min < max;
  }

  /**
   * Whether the integers at this path are treated as broadcast values. This is initially true, and
   * only {@link #reject} can make it false.
   */
  public boolean hasValues() {
    return hasValues;
  }

  /**
   * Marks this path as not holding broadcast values. This has no effect on the paths that the
   * broadcast protocol defines.
   *
   * @return whether this call changed the path's status
   */
  public boolean reject() {
    boolean isNew = hasValues && !isProtocolPath;
    hasValues &= isProtocolPath;
    return isNew;
  }
}
