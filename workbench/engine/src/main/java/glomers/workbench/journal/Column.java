package glomers.workbench.journal;

import java.util.Arrays;

/** A column of a table of numbers, which grows. Not thread-safe. */
public final class Column {
  /** The number that stands for none. */
  public static final long NONE = -1;

  private long[] numbers = new long[256];
  private int size;

  public void add(long number) {
    if (size == numbers.length) {
      numbers = Arrays.copyOf(numbers, 2 * size);
    }
    numbers[size++] = number;
  }

  public long at(int index) {
    return numbers[index];
  }

  public int size() {
    return size;
  }

  void clear() {
    size = 0;
  }

  public long[] toArray() {
    return Arrays.copyOf(numbers, size);
  }
}
