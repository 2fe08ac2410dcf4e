package glomers.workbench.runner;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Opens a file in the user's browser, with the command that the system has for it. */
public final class WebBrowser {
  /** The name of an environment variable with another command. */
  public static final String VARIABLE = "BROWSER";

  private WebBrowser() {}

  /** Opens a file, or says on STDERR why it can't. Does not wait for the browser. */
  public static void open(Path file) {
    String command = command();
    try {
      new ProcessBuilder(List.of(command, file.toAbsolutePath().toString()))
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .redirectError(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      System.err.println(
          "glomers: can't run '%s' to open the page. Open %s yourself, or set $%s to a browser."
              .formatted(command, file, VARIABLE));
    }
  }

  private static String command() {
    String named = System.getenv(VARIABLE);
    if (named != null && !named.isBlank()) {
      return named;
    }
    boolean mac = System.getProperty("os.name").toLowerCase(Locale.ROOT).startsWith("mac");
    return mac ? "open" : "xdg-open";
  }
}
