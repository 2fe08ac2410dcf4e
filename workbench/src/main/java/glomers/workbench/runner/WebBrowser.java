package glomers.workbench.runner;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Opens a file in the user's browser, with the command that the system has for it. */
public final class WebBrowser {
  /** The name of an environment variable with another command. */
  public static final String VARIABLE = "BROWSER";

  /** How long to wait for a failure. A browser that works may run for hours. */
  private static final long WAIT_MILLIS = 500;

  /** The shell's exit status for a command that it can't find. */
  private static final int NOT_FOUND = 127;

  private WebBrowser() {}

  /** Opens a file, or says on STDERR why it can't. */
  public static void open(Path file) {
    open(file.toAbsolutePath().toString());
  }

  /** Opens a page by its path or its URL, or says on STDERR why it can't. */
  public static void open(String page) {
    String command = command();
    int status = run(command, page);
    if (status != 0) {
      String problem =
          status == NOT_FOUND
              ? "can't run '%s' to open the page"
              : "'%s' exited with status " + status;
      String advice = ". Open %s yourself, or set $%s to a browser.".formatted(page, VARIABLE);
      System.err.println("glomers: " + problem.formatted(command) + advice);
    }
  }

  /** Returns the command's exit status, or 0 if it is still running. */
  private static int run(String command, String page) {
    // The shell splits a command into arguments, which would break a path with spaces.
    String script = new File(command).isFile() ? "\"$0\" \"$1\"" : command + " \"$1\"";
    try {
      Process browser =
          new ProcessBuilder("/bin/sh", "-c", script, command, page)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      return browser.waitFor(WAIT_MILLIS, TimeUnit.MILLISECONDS) ? browser.exitValue() : 0;
    } catch (IOException e) {
      return NOT_FOUND;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 0;
    }
  }

  private static String command() {
    String named = System.getenv(VARIABLE);
    if (named != null && !named.isBlank()) {
      return named.strip();
    }
    boolean mac = System.getProperty("os.name").toLowerCase(Locale.ROOT).startsWith("mac");
    return mac ? "open" : "xdg-open";
  }
}
