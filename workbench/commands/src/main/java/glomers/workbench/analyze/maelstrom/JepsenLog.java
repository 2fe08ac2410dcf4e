package glomers.workbench.analyze.maelstrom;

import glomers.workbench.analyze.maelstrom.LogEntries.Entry;
import glomers.workbench.diagnosis.Stderr;
import glomers.workbench.history.MalformedReply;
import glomers.workbench.text.JvmOptionsFilter;
import glomers.workbench.text.Printable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses Maelstrom's {@code jepsen.log} for details that the history lacks, such as crashes. */
final class JepsenLog {
  private static final Pattern CRASH =
      Pattern.compile("Node (([\\w.-]+) crashed with exit status -?\\d+)");

  private static final Pattern EXCEPTION = Pattern.compile("[\\w.$]+: (.+)");
  private static final Pattern READER_THREAD = Pattern.compile("([\\w.-]+) stdout");

  private static final Pattern AVAILABILITY =
      Pattern.compile("(?m)^[ {]:availability (:total|\\d+(?:\\.\\d+)?),?$");

  private static final Pattern NODES = Pattern.compile("(?m)^[ {]:nodes\\s+\\[\"([^]]+)\"]");

  /** The line that introduces a node's STDERR output in a crash report. */
  private static final String STDERR_BEGIN = "And to STDERR:";

  private static final String STDERR_END = "Full STDERR logs are available in";
  private static final int MAX_CHARS = 300;

  /** The lines at which Maelstrom stopped reading a node: at most one for each process. */
  final List<RefusedLine> refused = new ArrayList<>();

  /** Whether the log exists and could be read to the end. */
  final boolean isComplete;

  /** The first node crash in the log, if any. */
  Optional<Crash> crash = Optional.empty();

  /** A description of the exception that aborted the test, if any. */
  Optional<String> exception = Optional.empty();

  /** Whether the test was aborted because a node did not reply to {@code init} in time. */
  boolean isInitTimeout;

  /** Whether the test was aborted because a node did not reply in time. */
  boolean isTimeout;

  /** The fraction of operations that must succeed, as set by {@code --availability}. */
  OptionalDouble availability = OptionalDouble.empty();

  private List<String> nodes = List.of(); // the names of all nodes in the test
  private boolean isTearingDown;

  /**
   * A report that a node's process exited before the test ended.
   *
   * @param stderrQuote a sentence that quotes the node's STDERR, after a full stop; may be empty
   */
  record Crash(String node, String text, String stderrQuote) {}

  JepsenLog(Path file) {
    isComplete = LogEntries.read(file, this::add);
  }

  private void add(Entry entry) {
    String text = entry.text();
    Matcher reader = READER_THREAD.matcher(entry.thread());
    if (reader.matches()) {
      // Maelstrom rejects even valid messages while it removes nodes, so ignore teardown errors.
      if (text.startsWith("Error!") && !isTearingDown) {
        refused.add(RefusedLine.of(reader.group(1), nodes, entry.rest()));
      }
    } else if (!entry.thread().endsWith(" stderr")) { // Skip copies of the nodes' own logs.
      addMaelstromEntry(entry);
    }
  }

  private void addMaelstromEntry(Entry entry) {
    String text = entry.text();
    isTearingDown |= text.startsWith("Tearing down ") && !text.startsWith("Tearing down DB\n");
    Matcher wanted = AVAILABILITY.matcher(text);
    if (text.startsWith("Running test:") && wanted.find()) {
      availability = OptionalDouble.of(Double.parseDouble(wanted.group(1).replace(":total", "1")));
    }
    Matcher names = NODES.matcher(text);
    if (text.startsWith("Running test:") && names.find()) {
      nodes = List.of(names.group(1).split("\"\\s+\""));
    }
    Matcher crashed = CRASH.matcher(text);
    if (crash.isEmpty() && crashed.find()) {
      crash = Optional.of(new Crash(crashed.group(2), crashed.group(1), quoteStderr(text)));
    }
    if (exception.isEmpty() && text.startsWith("Test crashed!")) {
      exception = describe(entry.rest());
    }
  }

  private Optional<String> describe(String stackTrace) {
    Matcher first = EXCEPTION.matcher(stackTrace);
    if (!first.lookingAt()) {
      return Optional.empty();
    }
    String message = first.group(1);
    isTimeout = message.equals("Client read timeout") || message.endsWith("did not respond.");
    isInitTimeout = message.contains("an init message");
    // A topology timeout's message does not name the request, so search the stack trace.
    if (isTimeout && stackTrace.contains("topology_BANG_")) {
      return Optional.of("a node did not answer the topology request within 5 s");
    }
    String text =
        message.startsWith("Malformed RPC response")
            ? MalformedReply.describe(stackTrace)
            : Printable.text(message, MAX_CHARS);
    return Optional.of("the test crashed: " + text);
  }

  /** Quotes a crash report's STDERR section. */
  private static String quoteStderr(String entry) {
    List<String> written =
        JvmOptionsFilter.text(entry.getBytes(StandardCharsets.UTF_8))
            .lines()
            .takeWhile(line -> !line.startsWith(STDERR_END))
            .dropWhile(line -> !line.equals(STDERR_BEGIN))
            .skip(1)
            .toList();
    String quote = new Stderr(written).quote();
    return quote.isEmpty() ? "" : ". From its STDERR:" + quote;
  }
}
