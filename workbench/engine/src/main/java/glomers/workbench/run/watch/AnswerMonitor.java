package glomers.workbench.run.watch;

import glomers.workbench.cluster.Silence;
import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Findings;
import glomers.workbench.finding.Located;
import glomers.workbench.history.Operation;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Lateness;
import glomers.workbench.workload.Answers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Detects replies that are late, duplicate, missing, or answer no request. Requests during a fault
 * are ignored, since a node that is paused or waits for other nodes can't reply. Confined to the
 * event-loop thread.
 */
public final class AnswerMonitor implements Answers, Watcher {
  private static final Set<String> OPERATIONS = Set.of(Operation.BROADCAST, Operation.READ);

  private final LongSupplier now;
  private final LongPredicate disruptedSince;
  private final Findings findings;
  private final long timeoutNanos;
  private final Consumer<Packet> unmatched;
  private final Lateness lateness;
  private final SilencedNodes silenced;
  private final Map<String, NodeAnswers> nodes = new TreeMap<>();
  private final Map<List<Object>, Packet> excused = new LinkedHashMap<>(); // missing in a fault
  private final Map<String, Long> restarted = new LinkedHashMap<>(); // by node: when, last
  private boolean requestsAreForwarded;
  private boolean isOver; // whether what is missing no longer counts
  private Optional<Runnable> endRun = Optional.empty();

  /**
   * @param now the loop's time, in nanoseconds
   * @param disruptedSince tells whether any fault was in force at any time from a given time until
   *     now
   * @param unmatched also receives each reply that answers no request
   * @param lateness tells when the machine was late, and receives the times that replies took
   * @param silenced receives the nodes that sent a message to a closed client
   */
  public AnswerMonitor(
      LongSupplier now,
      LongPredicate disruptedSince,
      Findings findings,
      Consumer<Packet> unmatched,
      Lateness lateness,
      SilencedNodes silenced) {
    this.unmatched = unmatched;
    this.lateness = lateness;
    this.silenced = silenced;
    this.now = now;
    this.disruptedSince = disruptedSince;
    this.findings = findings;
    timeoutNanos = silenced.timeoutNanos();
  }

  /** Sets how the run is ended at the first missing answer. To be called before the run. */
  public void whenMissing(Runnable action) {
    endRun = Optional.of(action);
  }

  @Override
  public void inTime(Packet request, long sent) {
    replied(request, sent);
    if (counts(request, sent)) {
      node(request).answeredInTime();
    }
  }

  /** How long a node takes to start says nothing about the rest of the run. */
  private void replied(Packet request, long sent) {
    if (now.getAsLong() > sent && OPERATIONS.contains(request.type())) {
      lateness.replies().add(silenced.since(request, request.dest(), sent), now.getAsLong());
    }
  }

  /** A node that was started again gets requests from now on. It knows of none before. */
  public void restarted(String node, long time) {
    restarted.put(node, time);
    excused.values().removeIf(request -> request.dest().equals(node));
  }

  @Override
  public void missing(Packet request, long sent) {
    boolean isLost = sent <= restarted.getOrDefault(request.dest(), Long.MIN_VALUE); // in a crash
    if (!isLost && disruptedSince.test(sent) && OPERATIONS.contains(request.type())) {
      excused.put(NodeAnswers.key(request), request);
    }
    if (!isOver && counts(request, sent)) {
      node(request).missed(request, sent);
      endRun.ifPresent(Runnable::run);
    }
  }

  @Override
  public void late(Packet request, Packet answer, long sent, boolean closed) {
    replied(request, sent);
    excused.remove(NodeAnswers.key(request));
    String node = request.dest();
    long nanos = now.getAsLong() - sent;
    boolean counts = nodes.containsKey(node) && node(request).answeredLate(request);
    String text =
        String.format(
            Locale.ROOT,
            "%s took %.1f s to answer %s (clients time out after %d s)",
            node,
            nanos / 1e9,
            request.bodyText(),
            seconds());
    // Even a reply at the very moment of the timeout needs some delay to excuse it.
    Excuse excuse = new Excuse(Math.max(1, nanos - timeoutNanos), sent, now.getAsLong());
    if (lateness.deliveries().explain(excuse)) {
      if (counts || closed) {
        findings.add(
            node,
            FindingKind.BUSY_MACHINE,
            "%s. However, the workbench delivered messages up to %s ms late, so the node may not be to blame"
                .formatted(text, millisLate(excuse)));
      }
      return;
    }
    if (counts) {
      findings.add(new Finding(FindingKind.LATE_ANSWER, Optional.of(node), text, excuse));
    }
    if (closed) {
      silenced.answeredLate(request, answer.src(), sent, now.getAsLong());
    }
  }

  /** If a node sends a message in the name of another, several nodes may answer a request. */
  @Override
  public void sent(String node, Packet packet) {
    requestsAreForwarded |= !packet.src().equals(node);
  }

  @Override
  public void again(Packet answer, boolean closed) {
    if (answer.type().equals("topology_ok")) {
      findings.add(
          answer.src(),
          FindingKind.ODD_REPLY,
          "%s sent an unexpected topology_ok: %s".formatted(answer.src(), answer.text()));
    } else if (!requestsAreForwarded
        && !disruptedSince.test(
            0)) { // after a fault, retries between nodes may cause a second reply
      findings.add(
          answer.src(),
          FindingKind.ANSWERED_AGAIN,
          "%s answered a request that had already been answered: %s"
              .formatted(answer.src(), answer.text()));
    }
    if (closed && answer.type().equals("init_ok")) {
      silenced.answeredInitAgain(answer);
    } else if (closed) {
      silenced.wroteTo(answer);
    }
  }

  @Override
  public void unmatched(Packet answer, boolean closed) {
    String node = answer.src();
    if (answer.isReply()) {
      findings.add(
          node,
          FindingKind.REPLY_TO_NO_REQUEST,
          "%s sent a reply that matches no request from %s: %s. %s"
              .formatted(
                  node, answer.dest(), answer.text(), NodeAnswers.due(answer, "the request")));
    } else {
      findings.add(
          node,
          FindingKind.REPLY_WITHOUT_IN_REPLY_TO,
          node
              + " sent a client a message without in_reply_to, so the client can't match it to a"
              + " request: "
              + answer.text());
    }
    unmatched.accept(answer);
    if (closed) {
      silenced.wroteTo(answer);
    }
  }

  /** The nodes are examined now: what they miss from then on does not count. */
  public void end() {
    isOver = true;
  }

  /** The nodes that did not answer their last request, although their output is read. */
  public List<String> silent() {
    return nodes.entrySet().stream()
        .filter(entry -> !silenced.contains(entry.getKey()))
        .filter(entry -> entry.getValue().isSilent())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** By node, the first request that a fault excuses, and that was not answered later either. */
  public Map<String, Packet> excused() {
    Map<String, Packet> first = new TreeMap<>();
    excused.values().forEach(request -> first.putIfAbsent(request.dest(), request));
    first.keySet().removeIf(silenced::contains);
    return first;
  }

  /** Whether a packet is an answer that was due; any is, if no answer is missing. */
  public boolean wasDue(Packet answer) {
    return nodes.values().stream().noneMatch(NodeAnswers::hasMissed)
        || (nodes.containsKey(answer.src()) && nodes.get(answer.src()).hasMissed(answer));
  }

  /**
   * Reports the requests that were never answered. To be called at the end of a test.
   *
   * @param began the time 0 of the history, on the loop's clock, in nanoseconds
   * @param silences tells why a node did not reply
   * @param history all operations of the test
   */
  public void report(long began, Function<String, Silence> silences, List<Operation> history) {
    nodes.forEach((name, node) -> {
      if (node.hasMissed()) {
        boolean onlyRepeats = RepeatedValues.aloneLackReplies(history);
        findings.add(missing(name, node, began, silences.apply(name), onlyRepeats));
      }
    });
  }

  /** Whatever the node does, a delay as long as the timeout may have kept the request from it. */
  private Finding missing(
      String name, NodeAnswers node, long began, Silence silence, boolean onlyRepeats) {
    long sent = node.firstMissed();
    Excuse inFlight = new Excuse(timeoutNanos, sent, sent + timeoutNanos);
    // A node that answers everything else is not stuck, so its waiting threads are probably
    // healthy.
    Located cause =
        onlyRepeats && silence.form() == Silence.Form.ONLY_LOCATION
            ? Located.EMPTY
            : silence.cause();
    Located why =
        lateness.deliveries().explain(inFlight)
            ? Located.of(
                "The workbench delivered messages up to %s ms late, so the node may not have received the request."
                    .formatted(millisLate(inFlight)))
            : Located.sentences(cause, onlyRepeats ? "" : silence.guess(), silence.lastWords());
    String repeats = onlyRepeats ? RepeatedValues.ALONE_LACK_REPLIES : "";
    String unanswered =
        node.text(name, seconds(), began, disruptedSince.test(began), endRun.isPresent());
    Located text = Located.sentences(unanswered, repeats, why);
    Excuse excuse = new Excuse(Math.min(silence.delayNanos(), timeoutNanos), sent, inFlight.to());
    return new Finding(FindingKind.NO_ANSWER, Optional.of(name), text, excuse);
  }

  private long millisLate(Excuse excuse) {
    return (long) Math.ceil(lateness.deliveries().longestDuring(excuse) / 1e6);
  }

  private boolean counts(Packet request, long sent) {
    return OPERATIONS.contains(request.type())
        && !disruptedSince.test(sent)
        && !silenced.contains(request.dest());
  }

  private long seconds() {
    return TimeUnit.NANOSECONDS.toSeconds(timeoutNanos);
  }

  private NodeAnswers node(Packet request) {
    return nodes.computeIfAbsent(request.dest(), first -> new NodeAnswers());
  }
}
