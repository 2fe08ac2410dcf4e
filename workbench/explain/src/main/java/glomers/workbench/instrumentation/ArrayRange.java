package glomers.workbench.instrumentation;

import java.lang.reflect.Array;

/**
 * A range of array indices. Immutable.
 *
 * @param from the first index, inclusive
 * @param to the end index, exclusive
 */
public record ArrayRange(int from, int to) {
  /** Returns the full range of an array, or an empty range if {@code object} is not an array. */
  public static ArrayRange all(Object object) {
    return new ArrayRange(0, object.getClass().isArray() ? Array.getLength(object) : 0);
  }

  /**
   * Returns the range that a JDK method accesses in the array {@code arguments[index]}. For
   * example, {@code fill(a, 2, 5, x)} accesses [2, 5). The default is the whole array.
   */
  static ArrayRange accessedBy(String method, Object[] arguments, int index) {
    boolean isArray = arguments[index].getClass().isArray();
    boolean hasOneBound =
        isArray && arguments.length > index + 1 && arguments[index + 1] instanceof Integer;
    boolean hasTwoBounds =
        hasOneBound && arguments.length > index + 2 && arguments[index + 2] instanceof Integer;
    int first = hasOneBound ? (Integer) arguments[index + 1] : 0;
    if (hasOneBound && method.equals("arraycopy")) {
      return new ArrayRange(first, first + (Integer) arguments[4]);
    } else if (hasOneBound && method.equals("copyOf")) {
      return new ArrayRange(0, first);
    }
    return hasTwoBounds
        ? new ArrayRange(first, (Integer) arguments[index + 2])
        : all(arguments[index]);
  }
}
