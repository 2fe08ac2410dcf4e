package glomers.fuzz;

import java.util.SplittableRandom;

/** Makes the choices of a {@link Generator}. */
@FunctionalInterface
interface Decisions {
  /** A number from 0 to below the bound. */
  int below(int bound);

  /** Random choices that a seed repeats. */
  static Decisions random(long seed) {
    return new SplittableRandom(seed)::nextInt;
  }

  /**
   * Choices that a fuzzer makes: one byte decides each, or two if the bound needs them. After the
   * last byte each choice is 0.
   */
  static Decisions of(byte[] bytes) {
    return new Decisions() {
      private int position;

      @Override
      public int below(int bound) {
        int choice = next();
        return (bound > 256 ? choice << 8 | next() : choice) % bound;
      }

      private int next() {
        return position < bytes.length ? bytes[position++] & 0xff : 0;
      }
    };
  }
}
