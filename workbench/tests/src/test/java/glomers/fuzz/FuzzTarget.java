package glomers.fuzz;

/** What {@code .ci/fuzz} runs: Jazzer calls these two methods, and looks for new coverage. */
public final class FuzzTarget {
  private static Property property;

  private FuzzTarget() {}

  /** Chooses the property by its name. */
  public static void fuzzerInitialize(String[] args) throws Exception {
    property = Target.valueOf(args[0]).property();
  }

  /** Checks the property with the input that these bytes decide. */
  public static void fuzzerTestOneInput(byte[] bytes) {
    property.check(Decisions.of(bytes));
  }
}
