package glomers.workbench.concurrent;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.condition.EnabledIf;

/** Skips a test on a JVM that can't simulate threads. */
@Retention(RetentionPolicy.RUNTIME)
@EnabledIf(
    value = "glomers.workbench.concurrent.NeedsThreads$Jvm#simulatesThreads",
    disabledReason = "this JVM can't simulate threads")
public @interface NeedsThreads {
  /** Holds the condition. */
  final class Jvm {
    private Jvm() {}

    public static boolean simulatesThreads() {
      return JdkInternals.obstacle().isEmpty();
    }
  }
}
