package glomers.architecture.planted.part3x;

/** Breaks a rule on purpose. */
public final class KnowingPart {
  private KnowingPart() {}

  static Class<?> known() {
    return glomers.architecture.planted.part3y.Part.class;
  }
}
