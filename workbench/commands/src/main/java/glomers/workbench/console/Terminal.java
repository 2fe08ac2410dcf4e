package glomers.workbench.console;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Help.Ansi;

/**
 * Whether STDERR and STDOUT are terminals. The launcher passes this on, because not every release
 * of the JVM can find out.
 */
public final class Terminal {
  /** Whether STDERR is a terminal that understands escape sequences. */
  static final boolean STDERR =
      Boolean.getBoolean("glomers.terminal") && !"dumb".equals(System.getenv("TERM"));

  private static final boolean STDOUT = Boolean.getBoolean("glomers.stdout.terminal");

  private Terminal() {}

  /** Whether STDOUT is a file, rather than a terminal or a pipe. */
  public static boolean isStdoutFile() {
    return Files.isRegularFile(Path.of("/dev/stdout"));
  }

  /** Whether STDOUT is in colour: on a terminal, unless {@code NO_COLOR} is set. */
  public static Ansi ansi() {
    return STDOUT && wantsColour(System.getenv()) ? Ansi.ON : Ansi.OFF;
  }

  /** See no-color.org: an empty variable counts as not set. */
  static boolean wantsColour(Map<String, String> environment) {
    return environment.getOrDefault("NO_COLOR", "").isEmpty()
        && !environment.getOrDefault("TERM", "").equals("dumb");
  }
}
