package glomers.workbench.run;

import glomers.workbench.cluster.Cluster;
import glomers.workbench.cluster.Silence;
import glomers.workbench.concurrent.NodeThreads;
import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Findings;
import glomers.workbench.finding.Located;
import glomers.workbench.finding.Storm;
import glomers.workbench.history.Operation;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import glomers.workbench.message.SentMessages;
import glomers.workbench.network.Network;
import glomers.workbench.run.storm.EndlessAnswers;
import glomers.workbench.run.storm.MessageStormDetector;
import glomers.workbench.run.storm.RepeatIntervals;
import glomers.workbench.run.watch.AnswerMonitor;
import glomers.workbench.run.watch.ProtocolMonitor;
import glomers.workbench.run.watch.Refusals;
import glomers.workbench.run.watch.RoundedIds;
import glomers.workbench.run.watch.SilencedNodes;
import glomers.workbench.run.watch.WaitingNodes;
import glomers.workbench.run.watch.Watcher;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.RandomStreams;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.service.Services;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Connects the nodes of a run to its network, and lets each {@link Watcher} observe their messages.
 * Aborts the run if a node or a watcher reports a fatal failure. Confined to the event-loop thread.
 * The class is long because it must handle every way in which a run can end.
 */
final class Watchers implements Cluster.Listener {
  private final EventLoop loop;
  private final Cluster cluster;
  private final Findings findings;
  private final Network network;
  private final Set<String> nodes;
  private final SentMessages messages = new SentMessages(SentMessages.MAX_PER_RUN);
  private final SilencedNodes silenced;
  private final AnswerMonitor answers;
  private final MessageStormDetector storms;
  private final RepeatIntervals intervals = new RepeatIntervals();
  private final ProtocolMonitor protocol;
  private final WaitingNodes waiting = new WaitingNodes();
  private final EndlessAnswers endless;
  private final List<Watcher> added = new ArrayList<>();
  private Watcher phase = Watcher.NONE;
  private final boolean strict;
  // What nodes sent to a client, or in its name. The clients' other messages are their requests.
  private long countedAsClients;
  private boolean endsWhenFailed;
  private boolean isExamining;
  private Consumer<List<Operation>> silenceReport = history -> {};
  private Optional<Finding> abortedBy = Optional.empty();

  Watchers(
      Scenario scenario,
      EventLoop loop,
      Cluster cluster,
      Timeouts timeouts,
      Journal journal,
      Findings findings) {
    this.loop = loop;
    this.cluster = cluster;
    this.findings = findings;
    strict = scenario.strict();
    network =
        new Network(
            loop,
            scenario.latency(),
            RandomStreams.stream(scenario.seed(), "latency"),
            journal,
            this::misdirected);
    Services.connect(network, scenario.seed(), findings);
    nodes = new LinkedHashSet<>(scenario.nodeIds());
    silenced = new SilencedNodes(timeouts.answerNanos(), this::silenced);
    answers =
        new AnswerMonitor(
            loop::now,
            network::disruptedSince,
            findings,
            this::unmatched,
            network.lateness(),
            silenced);
    storms =
        new MessageStormDetector(
            nodes.size(),
            strict && scenario.faults().isEmpty(),
            loop.isRealTime(),
            messages,
            () -> 2 * (network.stats().clients().sent() - countedAsClients),
            this::onStorm);
    if (!scenario.faults().isEmpty()) {
      storms.allowCatchingUp(network::inFlight);
    }
    endless = new EndlessAnswers(messages, this::onStorm);
    protocol = new ProtocolMonitor(network::hasEndpoint, this);
    // Simulated nodes never round message ids, so only real processes are checked for rounding.
    if (loop.isRealTime()) {
      added.add(new RoundedIds(findings));
    }
  }

  /**
   * Makes the run end as soon as a reply is missing, is invalid, or reports a fatal error. Must be
   * called before the run starts.
   *
   * @param historyStart supplies the start time of the history, in nanoseconds on the event loop's
   *     clock
   */
  void endWhenFailed(LongSupplier historyStart) {
    endsWhenFailed = true;
    add(new Refusals(loop, this::abort));
    answers.whenMissing(() -> {
      // A message storm can crowd out replies, so check for a storm first.
      Optional<Storm> storm = storms.suspected(loop.now());
      if (storm.isPresent()) {
        abort(storm.get().on(answers.silent().get(0)));
      } else if (abortedBy.isEmpty() && !isExamining) {
        conclude(historyStart.getAsLong());
      }
    });
  }

  /**
   * Reports a reply that Maelstrom would reject. If {@link #endWhenFailed} was called, this also
   * aborts the run, unless the finding is {@linkplain FindingKind.Trait#HABIT minor}.
   */
  void wrongAnswer(Finding finding) {
    if (endsWhenFailed && !finding.has(FindingKind.Trait.HABIT)) {
      // The history must record the client's operation first, so the abort is deferred.
      loop.after(0, () -> abort(finding));
    } else {
      findings.add(finding);
    }
  }

  /** Adds a watcher. Must be called before the run starts. */
  void add(Watcher watcher) {
    added.add(watcher);
  }

  /** Sets the watcher for the current phase, replacing the previous phase's watcher. */
  void inThisPhase(Watcher watcher) {
    phase = watcher;
  }

  /** The finding that aborted the run, if one did. */
  Optional<Finding> abortedBy() {
    return abortedBy;
  }

  Network network() {
    return network;
  }

  SilencedNodes silenced() {
    return silenced;
  }

  AnswerMonitor answers() {
    return answers;
  }

  RepeatIntervals intervals() {
    return intervals;
  }

  /**
   * Diagnoses why the given nodes have not replied. Only the first call has an effect, because the
   * run ends after the diagnosis.
   *
   * @param whenDone the callback, which receives a function that maps each node's name to its
   *     diagnosis. The callback must end the run
   */
  void examine(Collection<String> silent, Consumer<Function<String, Silence>> whenDone) {
    if (isExamining) {
      return;
    }
    isExamining = true;
    Map<String, String> peers = new LinkedHashMap<>();
    silent.forEach(node -> peers.put(node, waiting.words(node)));
    cluster.examine(
        peers,
        answers::wasDue,
        found -> {
          found.values().forEach(silence -> silence.heldBack().ifPresent(findings::add));
          whenDone.accept(node -> found.containsKey(node) ? found.get(node) : unexamined(node));
        });
  }

  /** Describes the last output of a node. */
  Located lastWords(String node) {
    return Located.quoting(cluster.lastWords(node));
  }

  private Silence unexamined(String node) {
    String guess =
        cluster.threads(node).flatMap(NodeThreads::longWait).isPresent() ? "" : waiting.words(node);
    return new Silence(guess, lastWords(node), Excuse.NOTICEABLE);
  }

  /**
   * Diagnoses the silent nodes, saves the results for {@link #reportSilences}, and ends the run.
   *
   * @param historyStart the start time of the history, in nanoseconds on the event loop's clock
   */
  void conclude(long historyStart) {
    cluster.races().forEach(findings::add);
    answers.end();
    Map<String, Packet> excused = answers.excused();
    Set<String> silent = new LinkedHashSet<>(answers.silent());
    silent.addAll(excused.keySet());
    examine(
        silent,
        silences -> {
          silenceReport =
              history -> {
                answers.report(historyStart, silences, history);
                excused.forEach(
                    (node, request) -> reportWaiting(node, request, silences.apply(node)));
              };
          loop.stop();
        });
  }

  /**
   * Reports the missing replies. Must be called after the loop has stopped, so that the history
   * includes the operation whose timeout ended the run.
   */
  void reportSilences(List<Operation> history) {
    silenceReport.accept(history);
  }

  /**
   * Reports where a node's code is stuck after a request went unanswered during a fault. The
   * missing reply is not a failure, but the stuck code may explain other findings.
   */
  private void reportWaiting(String node, Packet request, Silence silence) {
    String text = node + " never answered a request: " + request.bodyText() + ". The node ";
    silence
        .where()
        .map(where -> Located.of(text, where))
        .ifPresent(message -> findings.add(node, FindingKind.STILL_WAITS, message));
  }

  /** Notifies the watchers of a message, and then delivers it to the node. */
  boolean deliver(long id, Packet packet, Network.Endpoint endpoint) {
    long now = loop.now();
    for (int i = 0; i < added.size(); i++) {
      added.get(i).delivering(packet, now);
    }
    waiting.delivering(packet, now);
    storms.delivering(packet, now);
    silenced.delivering(packet, now);
    phase.delivering(packet, now);
    return endpoint.deliver(id, packet);
  }

  @Override
  public void sent(String node, Packet packet, long time) {
    if (silenced.contains(node)) {
      network.ignore(packet, time);
    } else if (abortedBy.isEmpty()) {
      notifySent(node, packet);
      long ofClients = network.stats().clients().sent();
      network.send(packet, time);
      countedAsClients += network.stats().clients().sent() - ofClients;
      Optional<String> overload = network.overload();
      if (overload.isPresent()) {
        String text = overload.get() + ". The last one was " + packet.text();
        Finding finding = new Finding(FindingKind.TOO_MUCH_UNDER_WAY, Optional.of(node), text);
        abortForOverload(finding.about(Storm.of(packet.route(), text)));
      }
    }
  }

  /**
   * Notifies the watchers of a sent message. Here and in {@link #deliver}, the built-in watchers
   * are called directly, which is much faster than iterating over a list.
   */
  private void notifySent(String node, Packet packet) {
    for (int i = 0; i < added.size(); i++) {
      added.get(i).sent(node, packet);
    }
    protocol.sent(node, packet);
    answers.sent(node, packet);
    waiting.sent(node, packet);
    phase.sent(node, packet);
    if (nodes.contains(packet.dest())) {
      long now = loop.now();
      Packet real = packet.from(node); // on the link that it takes, whichever src the node wrote
      SentMessage sent = messages.sent(real, now);
      for (int i = 0; i < added.size(); i++) {
        added.get(i).sentToNode(node, real, sent, now);
      }
      storms.sentToNode(node, real, sent, now);
      endless.sentToNode(node, real, sent, now);
      intervals.sentToNode(node, real, sent, now);
      phase.sentToNode(node, real, sent, now);
    } else if (NodeNames.isService(packet.dest())) {
      storms.sentToService(node, packet, loop.now());
    }
  }

  /** Records a finding about a node or one of its messages, and aborts the run if it is fatal. */
  @Override
  public void add(Finding finding) {
    FindingKind kind = finding.what();
    boolean isOutput = kind == FindingKind.MALFORMED_LINE || kind == FindingKind.LINE_TOO_LONG;
    if (!kind.has(FindingKind.Trait.ENDS)) {
      findings.add(finding);
    } else if (kind == FindingKind.STDIN_NOT_READ || kind == FindingKind.TOO_MUCH_UNDER_WAY) {
      abortForOverload(finding);
    } else if (!(isOutput && silenced.contains(finding.node().orElseThrow()))) {
      abort(finding);
    }
  }

  /** Aborts a run that has too many messages, and blames a storm if there seems to be one. */
  private void abortForOverload(Finding overload) {
    String node = overload.node().orElseThrow();
    abort(storms.suspected(loop.now()).map(storm -> storm.on(node)).orElse(overload));
  }

  /** Called when a node resumes after a pause or restarts after a crash. */
  void resumed(String node) {
    storms.resumed();
    intervals.resumed(node, loop.now());
    silenced.resumed(node, loop.now());
  }

  /** Called when a restarted node is ready to receive requests again. */
  void restarted(String node) {
    answers.restarted(node, loop.now());
    waiting.restarted(node);
  }

  private void unmatched(Packet answer) {
    added.forEach(watcher -> watcher.unmatched(answer));
    phase.unmatched(answer);
  }

  private void silenced(Finding finding) {
    // Initialisation cannot finish once a node's output is ignored, so abort the run.
    if (phase instanceof Initialization) {
      abort(finding);
    } else {
      findings.add(finding);
    }
  }

  /**
   * Reports a message storm. Maelstrom tolerates storms, so a real-time test continues unless it is
   * strict. A simulation is aborted, because without latency it would never finish.
   */
  private void onStorm(Finding storm) {
    if (loop.isRealTime() && !strict) {
      findings.add(storm);
    } else {
      abort(storm);
    }
  }

  private void misdirected(Packet packet) {
    String text = ProtocolMonitor.ofUnknown(packet.src(), packet.dest(), packet.text());
    abort(packet.src(), FindingKind.INVALID_DEST, Located.of(text));
  }

  void abort(String node, FindingKind kind, Located message) {
    abort(new Finding(kind, Optional.of(node), message));
  }

  /**
   * Aborts the test. Only the first call has an effect, since later failures are consequences. The
   * exception is a call that never returns, which may first cause a storm.
   */
  void abort(Finding reason) {
    if (abortedBy.isEmpty() || reason.is(FindingKind.HANDLER_TIMEOUT)) {
      abortedBy = Optional.of(reason);
      cluster.races().forEach(findings::add);
      findings.add(reason);
      loop.stop();
    }
  }
}
