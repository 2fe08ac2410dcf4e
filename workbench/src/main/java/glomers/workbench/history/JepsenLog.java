package glomers.workbench.history;

import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait;
import glomers.workbench.text.Printable;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The log beside a history of the real Maelstrom. It tells what the history does not. */
public final class JepsenLog {
  private static final String NAME = "jepsen.log";

  private static final Pattern CRASH =
      Pattern.compile("Node (\\S+ crashed with exit status -?\\d+)");

  /** Another exception that ended the test stands on the line after this one. */
  private static final String TEST_CRASHED = "Test crashed!";

  private static final Pattern EXCEPTION = Pattern.compile("[\\w.$]+: (.+)");

  /** What a node wrote stands between these lines. */
  private static final String STDERR = "And to STDERR:";

  private static final String STDERR_END = "Full STDERR logs are available in";
  private static final int MOST_LINES = 200;
  private static final int MOST_CHARS = 300;

  private JepsenLog() {}

  /**
   * Why the test came to no verdict, as far as its directory tells.
   *
   * @param history the history, or its directory
   * @return a sentence without its full stop; empty if there is no log, or nothing went wrong
   */
  public static Optional<String> failure(Path history) throws IOException {
    Path log = log(history);
    if (!Files.isRegularFile(log)) {
      return Optional.empty();
    }
    Optional<String> crash = end(log).filter(End::isOfNode).map(End::text);
    boolean hasResults = Files.exists(log.resolveSibling("results.edn"));
    String missing = "there is no results.edn: the test ended before its verdict";
    return crash.isPresent()
        ? crash.map(text -> "jepsen.log says that " + text + (hasResults ? "" : ", and " + missing))
        : hasResults ? Optional.empty() : Optional.of(missing);
  }

  /**
   * How a test ended, according to the log.
   *
   * @param isOfNode whether a node crashed, and not only the test
   */
  private record End(boolean isOfNode, String text) {}

  /**
   * Why a test crashed before its first operation, so that it has no history.
   *
   * @param store its directory, or the log in it
   * @return empty if the log tells of no crash
   */
  public static Optional<String> crash(Path store) throws IOException {
    return end(log(store)).map(End::text);
  }

  /** Whether this is the log of a test without a history, or the directory of one. */
  public static boolean isAlone(Path store) throws IOException {
    Path log = log(store);
    return (Files.isDirectory(store) || store.endsWith(NAME))
        && Files.isRegularFile(log)
        && !HistoryReader.isBeside(log);
  }

  private static Path log(Path history) {
    Path directory = Files.isDirectory(history) ? history : history.toAbsolutePath().getParent();
    return directory.resolve(NAME);
  }

  /** What the log says of the first node that crashed, or else of the exception that came first. */
  private static Optional<End> end(Path log) throws IOException {
    Optional<End> end = Optional.empty();
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(log), StandardCharsets.UTF_8))) {
      String before = "";
      boolean isTimeout = false; // only its stack trace names the request
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher crash = CRASH.matcher(line);
        if (crash.find()) {
          return Optional.of(new End(true, crash.group(1) + lastWords(lines)));
        }
        Matcher exception = EXCEPTION.matcher(line);
        if (end.isEmpty() && before.endsWith(TEST_CRASHED) && exception.matches()) {
          String text = Printable.text(exception.group(1), MOST_CHARS);
          end = Optional.of(new End(false, "the test crashed: " + text));
          isTimeout = text.equals("Client read timeout");
        } else if (isTimeout && line.startsWith("\tat ")) {
          if (line.contains("topology_BANG_")) {
            end = Optional.of(new End(false, "a node did not answer topology within 5 s"));
          }
        } else {
          isTimeout = false;
        }
        before = line;
      }
    }
    return end;
  }

  /** The error that the node wrote on STDERR, or else its last line, after a colon. */
  private static String lastWords(BufferedReader log) {
    List<String> written =
        log.lines()
            .limit(MOST_LINES)
            .takeWhile(line -> !line.startsWith(STDERR_END))
            .dropWhile(line -> !line.equals(STDERR))
            .skip(1)
            .filter(line -> !line.isBlank())
            .toList();
    return written.stream()
        .filter(line -> Languages.is(Trait.Line.ERROR, line))
        .findFirst()
        .or(() -> written.stream().reduce((earlier, later) -> later))
        .map(line -> ": " + Printable.text(line.strip(), MOST_CHARS))
        .orElse("");
  }
}
