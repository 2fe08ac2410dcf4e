package glomers.architecture.planted.part3x;

import java.util.logging.Logger;

/** Each nested class breaks a rule on purpose: it has an effect outside without a stream. */
public final class Effects {
  private Effects() {}

  static final class Exits {
    void exit() {
      System.exit(0);
    }
  }

  static final class Logs {
    void log() {
      Logger.getGlobal().info("x");
    }
  }

  static final class StartsAProcess {
    Object start() {
      return new ProcessBuilder("x");
    }
  }
}
