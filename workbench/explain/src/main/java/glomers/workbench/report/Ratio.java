package glomers.workbench.report;

import java.math.BigDecimal;

/**
 * A ratio with the digits that Maelstrom prints: the fewest that tell it from other {@code float}s.
 */
public final class Ratio {
  private Ratio() {}

  /** The ratio; 0 if the whole is 0. */
  public static BigDecimal of(long part, long whole) {
    if (whole == 0) {
      return BigDecimal.ZERO;
    }
    float ratio = (float) ((double) part / whole);
    BigDecimal decimal = new BigDecimal(Float.toString(ratio)).stripTrailingZeros();
    return decimal.scale() < 1 ? decimal.setScale(1) : decimal;
  }
}
