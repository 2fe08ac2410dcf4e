package glomers.workbench.analyze.maelstrom;

import glomers.workbench.analyze.history.HistoryReader;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.diagnosis.DeadThreads;
import glomers.workbench.diagnosis.LastWords;
import glomers.workbench.diagnosis.RaceReport;
import glomers.workbench.diagnosis.Stderr;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Findings;
import glomers.workbench.message.Packet;
import glomers.workbench.run.Analysis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the logs and results that Maelstrom stores beside a history. Any of these files may be
 * missing or damaged. Not thread-safe.
 */
public final class MaelstromStore {
  private static final String LOG = "jepsen.log";

  private final Path directory;
  private final JepsenLog log;
  private final boolean hasResults;
  private final Optional<Finding> crashFinding;
  private final Findings causes = new Findings();
  private final List<LoggedException> exceptions = new ArrayList<>();
  private final List<String> nodesWithLogs = new ArrayList<>();
  private boolean isUnavailable;
  private boolean lacksGnuplot;

  /**
   * The reason why a test did not finish normally.
   *
   * @param isInvalid whether the failure makes the test invalid: a node crashed, or the test itself
   *     crashed before its first operation
   */
  public record Failure(boolean isInvalid, String text) {}

  /**
   * Reads the logs and the results.
   *
   * @param history the history file, or its directory
   */
  public MaelstromStore(Path history, boolean hasOperations) {
    directory = directory(history);
    log = new JepsenLog(directory.resolve(LOG));
    hasResults = LogEntries.lines(directory.resolve("results.edn"), this::addResult);
    crashFinding = log.crash.flatMap(this::readCrashFinding);
    crashFinding.ifPresent(causes::add);
    // A workbench run (history.jsonl) has already analysed its node logs, so skip them.
    if (!HistoryReader.file(history).endsWith("history.jsonl")) {
      readNodeLogs();
    }
    if (!hasOperations) {
      checkSetupReplies();
    }
  }

  /** Whether a run left a {@code jepsen.log} but no history. Accepts the log or its directory. */
  public static boolean hasOnlyLog(Path store) throws IOException {
    Path log = directory(store).resolve(LOG);
    return (Files.isDirectory(store) || store.endsWith(LOG))
        && Files.isReadable(log)
        && !HistoryReader.isBeside(log);
  }

  private static Path directory(Path history) {
    return Files.isDirectory(history) ? history : history.toAbsolutePath().getParent();
  }

  private void addResult(String line) {
    isUnavailable |= line.contains(":availability {:valid? false");
    lacksGnuplot |= line.contains("verify gnuplot is installed");
  }

  private Optional<Finding> readCrashFinding(JepsenLog.Crash crash) {
    String text = crash.text() + ". ";
    return Optional.of(Stderr.end(nodeLog(crash.node())))
        .filter(stderr -> !stderr.lines().isEmpty())
        .map(stderr -> (text + LastWords.of(stderr)).stripTrailing())
        .map(description ->
            new Finding(FindingKind.NODE_DIED, Optional.of(crash.node()), description));
  }

  private Path nodeLog(String node) {
    return directory.resolve("node-logs").resolve(node + ".log");
  }

  private void readNodeLogs() {
    try (Stream<Path> files = Files.list(directory.resolve("node-logs"))) {
      for (Path file : files.filter(it -> it.toString().endsWith(".log")).sorted().toList()) {
        String node = file.getFileName().toString().replaceFirst("\\.log$", "");
        nodesWithLogs.add(node);
        Stderr stderr = Stderr.beginning(file);
        exceptions.addAll(DeadThreads.in(stderr, node));
        RaceReport.in(stderr, node).ifPresent(causes::add);
      }
    } catch (IOException | UncheckedIOException e) {
      // The history can be checked without the node logs, so ignore the error.
    }
    Analysis.reportExceptions(exceptions, causes);
  }

  /**
   * Checks the replies to {@code init} and {@code topology}. This needs the network journal,
   * because in the log a reply with a wrong {@code in_reply_to} looks like no reply at all.
   */
  private void checkSetupReplies() {
    ReplyMatcher replies = new ReplyMatcher(() -> false, causes);
    try {
      NetJournal.read(
          directory.resolve("net-journal"),
          event -> {
            NetJournal.Message message = event.message();
            if (event.isSend()) {
              replies.sent(Packet.of(message.src(), message.dest(), message.body()));
            }
          });
    } catch (IOException | IllegalArgumentException e) {
      // The journal is missing or damaged, so make do with the replies checked so far.
    }
  }

  /**
   * Returns the findings from the logs. Findings about rejected node output come first.
   *
   * @param judge makes the finding about a rejected line
   */
  public List<Finding> causes(Function<RefusedLine, Finding> judge) {
    Findings refused = new Findings();
    log.refused.stream().map(judge).forEach(refused::add);
    return Stream.concat(refused.list().stream(), causes.list().stream()).toList();
  }

  /**
   * Quotes the first log of a silent node that has an error, and names the other such nodes. The
   * text starts with a newline, unless it is empty. A node is not considered silent if Maelstrom
   * stopped reading its output.
   */
  public String lastErrors(Predicate<String> isSilent) {
    Optional<String> crashed = crashFinding.flatMap(Finding::node);
    List<String> nodes = new ArrayList<>(nodesWithLogs);
    nodes.removeIf(node ->
        !isSilent.test(node) || unread().contains(node) || !Stderr.end(nodeLog(node)).hasError());
    if (nodes.isEmpty()) {
      return "";
    }
    String quote = "";
    if (crashed.isPresent()) {
      nodes.remove(crashed.get()); // the finding about the crash has its own quotation
    } else {
      String first = nodes.remove(0);
      quote = "\nFrom the STDERR of " + first + ":" + Stderr.end(nodeLog(first)).quote();
    }
    String others = "\nOther nodes with an error in their logs: " + String.join(", ", nodes);
    return nodes.isEmpty() ? quote : quote + others;
  }

  List<LoggedException> exceptions() {
    return exceptions;
  }

  /** Returns the nodes whose output Maelstrom stopped reading. */
  List<String> unread() {
    return log.refused.stream().map(RefusedLine::node).toList();
  }

  /** Whether the test was aborted because {@code init} or {@code topology} got no reply. */
  public boolean endedInTimeout() {
    return log.isTimeout;
  }

  /** Whether Maelstrom gave up waiting for a reply to {@code init}. */
  public boolean endedInInit() {
    return log.isInitTimeout;
  }

  /** Whether a node's process ended before the test did. */
  public boolean hasCrash() {
    return log.crash.isPresent();
  }

  /** Whether Maelstrom found that too few operations succeeded for {@code --availability}. */
  public boolean isUnavailable() {
    return isUnavailable;
  }

  /**
   * Returns the fraction of operations that must succeed; empty if the log shows no {@code
   * --availability} option.
   */
  public OptionalDouble availability() {
    return log.availability;
  }

  /** Whether Maelstrom failed to run gnuplot. That failure makes a valid verdict unknown. */
  public boolean lacksGnuplot() {
    return lacksGnuplot;
  }

  /** Returns why the test did not finish normally; empty if it did, or if there is no log. */
  public Optional<Failure> failure(boolean hasOperations) {
    Optional<String> crash =
        log.crash.map(it -> it.text() + (crashFinding.isPresent() ? "" : it.stderrQuote()));
    Optional<String> end = crash.or(() -> log.exception);
    if (!hasOperations) {
      String stopped = ", and jepsen.log reports no crash, so the test was probably interrupted";
      String why = end.map(it -> ". jepsen.log says: " + it).orElse(stopped);
      return Optional.of(new Failure(end.isPresent(), "There is no history" + why))
          .filter(any -> log.isComplete);
    }
    if (hasResults || !log.isComplete) {
      return crash.map(it -> new Failure(true, "jepsen.log says that " + it));
    }
    String missing = "the test ended without a verdict (results.edn is missing)";
    String text = end.map(it -> missing + ". jepsen.log says that " + it).orElse(missing);
    return Optional.of(new Failure(crash.isPresent(), text));
  }
}
