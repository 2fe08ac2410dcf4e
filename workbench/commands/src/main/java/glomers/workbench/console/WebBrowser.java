package glomers.workbench.console;

import glomers.workbench.text.Printable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Opens a file in the user's browser, with the command that the system has for it. */
public final class WebBrowser {
  /** The name of an environment variable with other commands to try, separated by colons. */
  public static final String VARIABLE = "BROWSER";

  /** How long to wait for a failure. A browser that works may run for hours. */
  private static final long WAIT_MILLIS = 500;

  /** The shell's exit status for a command that it can't find. */
  private static final int NOT_FOUND = 127;

  /**
   * Runs a script out of the reach of Ctrl-C, which the terminal sends to our whole process group.
   * macOS has no setsid, but there the system starts the browser.
   */
  private static final String DETACHED =
      "trap '' INT; exec $(command -v setsid >/dev/null && echo setsid) /bin/sh -c \"$@\"";

  private WebBrowser() {}

  /** Opens a file, or says on STDERR why it can't. */
  public static void open(Path file) {
    open(file.toAbsolutePath().toString());
  }

  /** Opens a page by its path or its URL, or says on STDERR why it can't. */
  public static void open(String page) {
    String problem = "";
    for (String command : commands()) {
      int status = run(command, page);
      if (status == 0) {
        return;
      }
      problem =
          status == NOT_FOUND
              ? "can't run '" + command + "' to open the page"
              : "'" + command + "' exited with status " + status;
    }
    String advice = ". Open %s yourself, or set $%s to a browser.".formatted(page, VARIABLE);
    System.err.println(Printable.of("glomers: " + problem + advice));
  }

  /** Returns the command's exit status, or 0 if it is still running. */
  private static int run(String command, String page) {
    // The shell splits a command into arguments, which would break a path with spaces.
    String line = new File(command).isFile() ? "\"$0\"" : command;
    String script = line.contains("%s") ? withPage(line) : line + " \"$1\"";
    try {
      Process browser =
          new ProcessBuilder("/bin/sh", "-c", DETACHED, "sh", script, command, page)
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

  /** Replaces each %s with the shell's first argument, in a way that suits the quotes around it. */
  private static String withPage(String line) {
    return Pattern.compile("(['\"]).*?\\1|%s")
        .matcher(line)
        .replaceAll(part -> {
          String quote = Objects.toString(part.group(1), "");
          return Matcher.quoteReplacement(part.group().replace("%s", quote + "\"$1\"" + quote));
        });
  }

  private static List<String> commands() {
    List<String> named =
        Stream.of(System.getenv().getOrDefault(VARIABLE, "").split(":", -1))
            .map(String::strip)
            .filter(command -> !command.isEmpty())
            .toList();
    boolean mac = System.getProperty("os.name").toLowerCase(Locale.ROOT).startsWith("mac");
    return named.isEmpty() ? List.of(mac ? "open" : "xdg-open") : named;
  }
}
