package glomers.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

/** What must hold for every input. */
@FunctionalInterface
interface Property {
  int LONGEST_REASON = 1100; // characters

  /**
   * Generates an input, and checks the property with it.
   *
   * @return whether the input was accepted, in whole
   * @throws Exception if the property does not hold; an {@link AssertionError} as well
   */
  boolean holds(Generator generator) throws Exception;

  /** Checks why an input was refused: a short text that does nothing to a terminal. */
  static void checkReason(String reason) {
    assertThat(reason)
        .isNotBlank()
        .hasSizeLessThan(LONGEST_REASON)
        .doesNotContainPattern("[\\p{Cntrl}&&[^\n]]");
  }

  /** Checks the property with one input. A failure shows the input. */
  default boolean check(Decisions decisions) {
    Generator generator = new Generator(decisions);
    try {
      return holds(generator);
    } catch (Exception | AssertionError | StackOverflowError | OutOfMemoryError e) {
      throw new AssertionError(e + "\nfor the input\n" + generator, e);
    }
  }
}
