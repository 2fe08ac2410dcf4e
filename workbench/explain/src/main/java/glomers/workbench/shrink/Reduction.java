package glomers.workbench.shrink;

import glomers.workbench.scenario.Scenario;
import java.util.function.Predicate;

/** A way to make a scenario smaller or simpler. */
@FunctionalInterface
interface Reduction {
  /**
   * Returns the scenario, or a simpler one that also fails. The operations and faults of both are
   * given explicitly.
   *
   * @param fails whether a scenario fails in the same way as the original
   */
  Scenario reduce(Scenario scenario, Predicate<Scenario> fails);
}
