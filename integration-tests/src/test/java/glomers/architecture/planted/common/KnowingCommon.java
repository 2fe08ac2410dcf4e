package glomers.architecture.planted.common;

/** Breaks a rule on purpose. */
public final class KnowingCommon {
  private KnowingCommon() {}

  static final class KnowsAPart {
    Class<?> known() {
      return glomers.architecture.planted.part3y.Part.class;
    }
  }
}
