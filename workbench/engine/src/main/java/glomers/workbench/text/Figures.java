package glomers.workbench.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.Locale;

/** Computes and formats measured figures. A figure is NaN if the system does not report it. */
public final class Figures {
  private Figures() {}

  /** The median: the value in the middle, or the mean of the two in the middle. */
  public static double median(Collection<Double> figures) {
    double[] sorted = figures.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    int middle = sorted.length / 2;
    if (sorted.length == 0) {
      return Double.NaN;
    }
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }

  /** A figure with the given number of decimals; {@code -} if there is none. */
  public static String text(double figure, int decimals) {
    if (Double.isNaN(figure)) {
      return "-";
    }
    String text = String.format(Locale.ROOT, "%,." + decimals + "f", figure);
    return text.matches("-[0.]+") ? text.substring(1) : text; // -0.00 is 0.00
  }

  /** The same for JSON; null if there is none. */
  public static Object json(double figure, int decimals) {
    return Double.isNaN(figure)
        ? null
        : BigDecimal.valueOf(figure).setScale(decimals, RoundingMode.HALF_UP);
  }
}
