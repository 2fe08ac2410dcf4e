package glomers.workbench.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.stream.IntStream;

/**
 * A ratio with the digits that Maelstrom prints: the fewest that tell it from other {@code float}s.
 * In decimal arithmetic, because {@link Float#toString} differs between JDKs.
 */
public final class Ratio {
  /** Enough for every {@code float}. */
  private static final int MAX_DIGITS = 9;

  private Ratio() {}

  /** The ratio; 0 if the whole is 0. */
  public static BigDecimal of(long part, long whole) {
    if (whole == 0) {
      return BigDecimal.ZERO;
    }
    float ratio = (float) ((double) part / whole);
    BigDecimal decimal =
        IntStream.rangeClosed(1, MAX_DIGITS)
            .mapToObj(digits -> new BigDecimal(ratio).round(new MathContext(digits)))
            .filter(rounded -> rounded.floatValue() == ratio)
            .findFirst()
            .orElseThrow()
            .stripTrailingZeros();
    return decimal.scale() < 1 ? decimal.setScale(1) : decimal;
  }
}
