package glomers.workbench.analyze.maelstrom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import glomers.common.protocol.MalformedMessageException;
import glomers.workbench.analyze.history.EdnHistory;
import glomers.workbench.cluster.process.MalformedLines;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Findings;
import glomers.workbench.message.Packet;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.run.watch.ProtocolMonitor;
import glomers.workbench.run.watch.SilencedNodes;
import glomers.workbench.text.Printable;
import glomers.workbench.values.TransmissionText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of a node's output that Maelstrom rejected. Maelstrom reads nothing more from such a node.
 * This class tries to recover the line from the logged error and apply the workbench's checks.
 */
public record RefusedLine(String node, List<String> nodes, String error) {
  private static final int MAX_CHARS = 300;

  private static final String CLIENT_GONE_HINT =
      " A client disconnects after it receives init_ok, or when its broadcast request times out."
          + " Answer each request right away, and only once.";

  private static final String TOO_EARLY =
      "%s sent a message to %s, which Maelstrom had not started yet: %s. Wait for the topology"
          + " message before sending to other nodes.";

  /**
   * Matches Maelstrom's error for invalid JSON; group 1 is the rejected line, verbatim. Other
   * errors print the line as Clojure data, or omit it.
   */
  private static final Pattern NOT_JSON = Pattern.compile("not well-formed JSON:\n(.*)\nDid you");

  private static final Pattern MESSAGE =
      Pattern.compile("(?s)(?:via STDOUT:\\s+|Invalid \\w+ for message [^{]*)(\\{.*)");

  private static final Pattern UNKNOWN_DEST =
      Pattern.compile("(?:No such node in network:|Invalid dest .*?:dest) \"(.*?)\"");

  /**
   * Creates a line from its entry in the log.
   *
   * @param nodes the names of all nodes in the test
   * @param stackTrace the logged exception, including its stack trace
   */
  static RefusedLine of(String node, List<String> nodes, String stackTrace) {
    String error =
        stackTrace.lines().takeWhile(line -> !line.startsWith("\tat ")).collect(joining("\n"));
    return new RefusedLine(node, nodes, error);
  }

  /**
   * Returns the finding. A fault can excuse only a message to a client that has left.
   *
   * @param delay the fault that kept the node from replying in time, if one did
   * @param wasRestarted whether the node had several processes. Maelstrom reads each new one
   */
  public Finding finding(
      Optional<InjectedFault> delay, boolean hasUnknownFault, boolean wasRestarted) {
    Finding why = problem();
    if (why.is(FindingKind.SILENCED) && (delay.isPresent() || hasUnknownFault)) {
      why = new Finding(FindingKind.SILENCED_BY_FAULT, delay.map(this::late).orElse(why.message()));
    }
    String hint = why.is(FindingKind.SILENCED) ? CLIENT_GONE_HINT : "";
    String unread = (wasRestarted ? "that process of " : "") + node;
    String text = why.message() + hint + "\nMaelstrom read nothing more from " + unread + ".";
    return new Finding(why.what(), Optional.of(node), text);
  }

  private String late(InjectedFault delay) {
    return "%s was %s, and replied after its client had given up: %s."
        .formatted(node, TransmissionText.outage(delay, node), packet().orElseThrow().text());
  }

  /** Returns the finding that the {@code test} command would report, without advice. */
  private Finding problem() {
    Matcher notJson = NOT_JSON.matcher(error);
    if (notJson.find()) {
      return check(notJson.group(1).getBytes(UTF_8)).orElseGet(this::findingFromErrorText);
    }
    Matcher unknownDest = UNKNOWN_DEST.matcher(error);
    if (unknownDest.find()) {
      String dest = unknownDest.group(1);
      String message = packet().map(Packet::text).orElse(quotedError());
      if (nodes.contains(dest)) {
        return new Finding(FindingKind.INVALID_DEST, TOO_EARLY.formatted(node, dest, message));
      }
      return dest.matches("c\\d+")
          ? new Finding(FindingKind.SILENCED, SilencedNodes.ofGoneClient(node, dest, message) + ".")
          : new Finding(FindingKind.INVALID_DEST, ProtocolMonitor.ofUnknown(node, dest, message));
    }
    return message().flatMap(this::check).orElseGet(this::findingFromErrorText);
  }

  private Optional<Finding> check(byte[] line) {
    // Maelstrom parses an empty line as {"body":{}}, so the original line may have been empty.
    if (new String(line, UTF_8).equals("{\"body\":{}}")) {
      return Optional.of(
          malformed(" is empty, or has neither src nor dest." + MalformedLines.HINT));
    }
    try {
      Findings findings = new Findings();
      boolean hasSource = !error.contains("Invalid source");
      new ProtocolMonitor(any -> hasSource, findings).sent(node, Packet.parse(line));
      return findings.list().stream()
          .filter(it -> it.is(FindingKind.UNKNOWN_KEY) || it.is(FindingKind.WRONG_SRC))
          .findFirst();
    } catch (MalformedMessageException e) {
      return Optional.of(malformed(MalformedLines.problem(line, e.getMessage())));
    }
  }

  private Finding findingFromErrorText() {
    // Maelstrom logs this error when it gets a string instead of an object.
    if (error.contains("nth not supported on this type: Character")) {
      return malformed(" encodes the message or its body as a JSON string instead of an object.");
    }
    return malformed(
        error.contains("Don't know how to create ISeq")
            ? " is valid JSON, but the message or its body is not an object. Maelstrom did not log"
                + " the line."
                + MalformedLines.HINT
            : " was rejected with this error: " + quotedError());
  }

  private Finding malformed(String problem) {
    return new Finding(FindingKind.MALFORMED_LINE, "a line of " + node + "'s STDOUT" + problem);
  }

  private String quotedError() {
    return Printable.text(error.strip().replaceAll("\\s+", " "), MAX_CHARS);
  }

  /** Extracts the rejected message from the error text, and converts it to JSON if possible. */
  private Optional<byte[]> message() {
    Matcher message = MESSAGE.matcher(error);
    return message.find() ? EdnHistory.asJson(message.group(1)) : Optional.empty();
  }

  /** Returns the rejected message; empty if the log does not show a well-formed one. */
  Optional<Packet> packet() {
    try {
      Optional<byte[]> line = message();
      return line.isPresent() ? Optional.of(Packet.parse(line.get())) : Optional.empty();
    } catch (MalformedMessageException e) {
      return Optional.empty();
    }
  }
}
