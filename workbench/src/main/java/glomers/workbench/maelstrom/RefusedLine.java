package glomers.workbench.maelstrom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import glomers.common.protocol.MalformedMessageException;
import glomers.workbench.cluster.process.MalformedLines;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Findings;
import glomers.workbench.history.EdnHistory;
import glomers.workbench.message.Packet;
import glomers.workbench.run.watch.ProtocolMonitor;
import glomers.workbench.run.watch.SilencedNodes;
import glomers.workbench.text.Printable;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The error after which Maelstrom read nothing more from a node. The line is restored from the
 * error as far as possible, and then checked like a line of our own runs.
 */
record RefusedLine(String node, List<String> nodes, String error) {
  private static final int MOST_CHARS = 300;

  private static final String GONE =
      ". A client leaves when it has the reply to init, or when its broadcast has timed out. Answer"
          + " each request right away, and only once.";

  private static final String TOO_EARLY =
      "%s sent a message to %s, which Maelstrom had not started yet: %s. A program can avoid that by waiting for topology.";

  /** A line that is not JSON stands there as it is, and any other as Clojure data. */
  private static final Pattern NOT_JSON = Pattern.compile("not well-formed JSON:\n(.*)\nDid you");

  private static final Pattern MESSAGE =
      Pattern.compile("(?s)(?:via STDOUT:\\s+|Invalid \\w+ for message [^{]*)(\\{.*)");

  private static final Pattern MISSING =
      Pattern.compile("(?:No such node in network:|Invalid dest .*?:dest) \"(.*?)\"");

  /**
   * The finding that {@code test} has for the line.
   *
   * @param nodes those of the test
   * @param trace the exception, with its stack trace
   */
  static Finding of(String node, List<String> nodes, String trace) {
    String error =
        trace.lines().takeWhile(line -> !line.startsWith("\tat ")).collect(joining("\n"));
    Finding why = new RefusedLine(node, nodes, error).finding();
    String text = why.message() + "\nMaelstrom read nothing more from " + node + ".";
    return new Finding(why.what(), Optional.of(node), text);
  }

  private Finding finding() {
    Matcher notJson = NOT_JSON.matcher(error);
    if (notJson.find()) {
      return check(notJson.group(1).getBytes(UTF_8)).orElseGet(this::withoutLine);
    }
    Matcher missing = MISSING.matcher(error);
    if (missing.find()) {
      String dest = missing.group(1);
      String message = message().flatMap(RefusedLine::text).orElse(quoted());
      if (nodes.contains(dest)) {
        return new Finding(FindingKind.INVALID_DEST, TOO_EARLY.formatted(node, dest, message));
      }
      return dest.matches("c\\d+")
          ? new Finding(
              FindingKind.SILENCED, SilencedNodes.ofGoneClient(node, dest, message) + GONE)
          : new Finding(FindingKind.INVALID_DEST, ProtocolMonitor.ofUnknown(node, dest, message));
    }
    return message().flatMap(this::check).orElseGet(this::withoutLine);
  }

  private Optional<Finding> check(byte[] line) {
    if (new String(line, UTF_8).equals("{\"body\":{}}")) { // what Maelstrom makes of an empty line
      return Optional.of(
          malformed(" is empty, or has neither src nor dest." + MalformedLines.HINT));
    }
    try {
      Findings found = new Findings();
      boolean hasSource = !error.contains("Invalid source");
      new ProtocolMonitor(any -> hasSource, found::add).sent(node, Packet.parse(line));
      return found.list().stream()
          .filter(it -> it.is(FindingKind.UNKNOWN_KEY) || it.is(FindingKind.WRONG_SRC))
          .findFirst();
    } catch (MalformedMessageException e) {
      return Optional.of(malformed(MalformedLines.problem(line, e.getMessage())));
    }
  }

  private Finding withoutLine() {
    if (error.contains("nth not supported on this type: Character")) { // it was encoded twice
      return malformed(", or its body, is a JSON string instead of an object.");
    }
    return malformed(
        error.contains("Don't know how to create ISeq")
            ? " is JSON, but it or its body is not an object. The log does not have the line."
                + MalformedLines.HINT
            : " was refused with this error: " + quoted());
  }

  private Finding malformed(String predicate) {
    return new Finding(FindingKind.MALFORMED_LINE, "a line of " + node + "'s STDOUT" + predicate);
  }

  private String quoted() {
    return Printable.text(error.strip().replaceAll("\\s+", " "), MOST_CHARS);
  }

  /** The message in the error, as JSON. */
  private Optional<byte[]> message() {
    Matcher message = MESSAGE.matcher(error);
    return message.find() ? EdnHistory.asJson(message.group(1)) : Optional.empty();
  }

  private static Optional<String> text(byte[] line) {
    try {
      return Optional.of(Packet.parse(line).text());
    } catch (MalformedMessageException e) {
      return Optional.empty();
    }
  }
}
