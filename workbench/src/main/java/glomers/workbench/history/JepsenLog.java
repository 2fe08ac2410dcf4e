package glomers.workbench.history;

import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait;
import glomers.workbench.text.Printable;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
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
   * @return empty if there is no log, or nothing went wrong
   */
  public static Optional<Failure> failure(Path history, boolean hasOperations) {
    Path log = log(history);
    Optional<Failure> crash;
    try {
      crash = end(log);
    } catch (IOException | UncheckedIOException e) {
      return Optional.empty(); // the history can be judged without it
    }
    if (!hasOperations) {
      String stopped = ", and jepsen.log tells of no crash: the test was stopped";
      String why = crash.map(it -> ". jepsen.log says: " + it.text).orElse(stopped);
      return Optional.of(new Failure(crash.isPresent(), "There is no history" + why));
    }
    boolean hasResults = Files.exists(log.resolveSibling("results.edn"));
    String missing = "there is no results.edn: the test ended before its verdict";
    String more = hasResults ? "" : ", and " + missing;
    return crash
        .filter(it -> it.isInvalid || !hasResults)
        .map(it -> new Failure(it.isInvalid, "jepsen.log says that " + it.text + more))
        .or(() -> hasResults ? Optional.empty() : Optional.of(new Failure(false, missing)));
  }

  /**
   * How a test ended, according to the log.
   *
   * @param isInvalid whether a node crashed, or the test did before its first operation
   */
  public record Failure(boolean isInvalid, String text) {}

  /** Whether this is the log of a test without a history, or the directory of one. */
  public static boolean isAlone(Path store) throws IOException {
    Path log = log(store);
    return (Files.isDirectory(store) || store.endsWith(NAME))
        && Files.isReadable(log)
        && !HistoryReader.isBeside(log);
  }

  private static Path log(Path history) {
    Path directory = Files.isDirectory(history) ? history : history.toAbsolutePath().getParent();
    return directory.resolve(NAME);
  }

  /** What the log says of the first node that crashed, or else of the exception that came first. */
  private static Optional<Failure> end(Path log) throws IOException {
    Optional<Failure> end = Optional.empty();
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(log), StandardCharsets.UTF_8))) {
      String before = "";
      boolean isTimeout = false; // only its stack trace names the request
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher crash = CRASH.matcher(line);
        if (crash.find()) {
          return Optional.of(new Failure(true, crash.group(1) + lastWords(lines)));
        }
        Matcher exception = EXCEPTION.matcher(line);
        if (end.isEmpty() && before.endsWith(TEST_CRASHED) && exception.matches()) {
          String text =
              exception.group(1).startsWith("Malformed RPC response")
                  ? MalformedReply.describe(line, lines)
                  : Printable.text(exception.group(1), MOST_CHARS);
          end = Optional.of(new Failure(false, "the test crashed: " + text));
          isTimeout = text.equals("Client read timeout");
        } else if (isTimeout && line.startsWith("\tat ")) {
          if (line.contains("topology_BANG_")) {
            end = Optional.of(new Failure(false, "a node did not answer topology within 5 s"));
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
