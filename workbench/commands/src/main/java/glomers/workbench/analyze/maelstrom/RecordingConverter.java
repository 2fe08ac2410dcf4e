package glomers.workbench.analyze.maelstrom;

import glomers.workbench.analyze.maelstrom.NetJournal.Event;
import glomers.workbench.analyze.maelstrom.NetJournal.Message;
import glomers.workbench.checker.CheckResult;
import glomers.workbench.checker.Verdict;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.Findings;
import glomers.workbench.history.History;
import glomers.workbench.history.Operation;
import glomers.workbench.journal.Journal;
import glomers.workbench.message.Packet;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.network.Lateness;
import glomers.workbench.network.NetworkStats;
import glomers.workbench.network.Traffic;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.RecordedSchedule;
import glomers.workbench.run.Timeouts;
import glomers.workbench.scenario.Link;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.values.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Stream;

/**
 * Converts a Maelstrom run to a {@link Recording}. The network journal is read twice, because only
 * a complete pass reveals which messages never arrived. Times are converted to the history's clock.
 * Not thread-safe.
 */
public final class RecordingConverter {
  private final JournalSummary summary = new JournalSummary();
  private final NetworkStats net = new NetworkStats();
  private final Map<Long, Journal.Entry> inFlight = new HashMap<>(); // by message id
  private final Queue<Journal.Entry> pendingLosses =
      new PriorityQueue<>(Comparator.comparingLong(Journal.Entry::arrived));
  private final Path directory;
  private final List<Operation> history;
  private final long finalReadsBegin;
  private final long historyOrigin;
  private final Scenario scenario;
  private final List<Operation> earlyInvocations; // client requests made before the final reads
  private final Outages outages;
  private final List<InjectedFault> faults = new ArrayList<>();
  private final Findings findings = new Findings();
  private final ReplyMatcher replies = new ReplyMatcher(this::hadFault, findings);
  private final MessageChecks checks;
  private long now = Long.MIN_VALUE;

  /**
   * Makes the first pass over the journal that is stored beside a history.
   *
   * @param file the history file
   * @param finalReadsBegin when the first final read began; {@code Long.MAX_VALUE} if there was
   *     none
   * @throws IOException if the journal is incomplete or does not belong to this history; the
   *     exception's message describes the problem
   */
  public RecordingConverter(Path file, List<Operation> history, long finalReadsBegin)
      throws IOException {
    this.history = history;
    this.finalReadsBegin = finalReadsBegin;
    directory = file.resolveSibling("net-journal");
    NetJournal.read(directory, summary::add);
    List<Operation> operations = history.stream().filter(Operation::byClient).toList();
    List<Operation> invoked =
        operations.stream().filter(it -> it.type() == Operation.Type.INVOKE).toList();
    earlyInvocations = invoked.stream().filter(it -> it.time() < finalReadsBegin).toList();
    ScenarioBuilder builder =
        summary
            .scenario(invoked.size() - earlyInvocations.size())
            .timeLimit(earlyInvocations.stream().mapToLong(Operation::time).max().orElse(0));
    historyOrigin = summary.origin(operations, builder.build()::nodeOf);
    outages = new Outages(history, summary.starts, historyOrigin);
    faults.addAll(Partitions.of(history, builder.build().nodeIds()));
    faults.addAll(outages.faults);
    faults.sort(Comparator.comparingLong(InjectedFault::begin));
    scenario = builder.nemesis(faults.stream().map(it -> it.fault().kind()).toList()).build();
    UnknownFaults.in(history, /* hasJournal= */ true).ifPresent(findings::add);
    long end =
        finalReadsBegin == Long.MAX_VALUE ? finalReadsBegin : finalReadsBegin + historyOrigin;
    checks = new MessageChecks(scenario, end, net.clients()::sent, findings);
  }

  /** Whether {@code file} is a {@code history.edn} with other Maelstrom output beside it. */
  public static boolean isInStore(Path file) {
    Stream<Path> others =
        Stream.of("net-journal", "results.edn", "jepsen.log").map(file::resolveSibling);
    return file.endsWith("history.edn") && others.anyMatch(Files::exists);
  }

  /**
   * Converts and checks the run's messages, and returns the recording. The seed, rate and latency
   * in its scenario are placeholders.
   *
   * @param messages the file to which the converted journal is written
   */
  public Recording record(CheckResult checked, MaelstromStore store, Path messages)
      throws IOException {
    // Maelstrom reads a node's next process again, which shows in its reply to the final read.
    store.unread().stream()
        .filter(node -> !wasRestarted(node) || lastSent(node) < finalReadsBegin)
        .forEach(node -> net.unreadAfter(node, Math.max(0, lastSent(node))));
    return Recording.of(
        messages,
        journal -> {
          NetJournal.read(directory, event -> add(event, journal));
          pendingLosses.forEach(journal::add);
          checks.end();
          return outcome(checked, store.exceptions());
        });
  }

  /** Returns the finding about a rejected line, taking the run's faults into account. */
  public Finding judge(RefusedLine line) {
    Optional<InjectedFault> delay = line.packet().flatMap(this::delayedBy);
    return line.finding(
        delay, UnknownFaults.in(history, true).isPresent(), wasRestarted(line.node()));
  }

  private boolean wasRestarted(String node) {
    return outages.restart(node, 0).isPresent();
  }

  /**
   * Returns the fault that made a reply late. As in the workbench's own runs, the node is to blame
   * if it had a whole timeout to reply, before or after the fault, or if it replied twice.
   */
  private Optional<InjectedFault> delayedBy(Packet reply) {
    long timeout = Timeouts.MAELSTROM.answerNanos();
    long asked = lastSent(reply.dest()); // a client leaves after the request that timed out
    // The reply followed the last message that Maelstrom read from the same process.
    long heard =
        outages
            .restart(reply.src(), asked + timeout)
            .map(next -> next.lastSent() - historyOrigin)
            .orElse(lastSent(reply.src()));
    List<?> request = List.of(reply.dest(), reply.inReplyTo().orElse(0));
    return outages
        .during(reply.src(), Math.max(asked, heard - timeout), asked + timeout)
        .filter(any -> reply.isReply() && !summary.replyTimes.containsKey(request));
  }

  private void add(Event event, Journal journal) {
    // Timestamps from different threads may be out of order, so never move the clock backwards.
    now = Math.max(now, event.time() - historyOrigin);
    while (!pendingLosses.isEmpty() && pendingLosses.peek().arrived() <= now) {
      journal.add(pendingLosses.remove());
    }
    Message message = event.message();
    long id = message.id();
    if (event.isSend()) {
      Packet packet = Packet.of(message.src(), message.dest(), message.body());
      Traffic traffic = Traffic.of(packet, Traffic.SERVERS);
      net.sent(traffic, packet.isReply());
      if (NodeNames.isService(message.dest())) {
        net.asked(message.src(), message.dest());
      }
      check(packet);
      if (now >= 0) { // Charts start with the client operations, so skip earlier sends.
        journal.sent(id, packet, now);
      }
      if (!summary.unreceived.containsKey(id)) {
        inFlight.put(id, new Journal.Entry(id, packet, now, now, Optional.empty()));
      } else if (traffic == Traffic.SERVERS) {
        addUnreceived(id, packet, journal);
      }
    } else if (inFlight.containsKey(id)) {
      Journal.Entry sent = inFlight.remove(id);
      net.received(Traffic.of(sent.packet(), Traffic.SERVERS));
      if (NodeNames.isNode(message.dest())) {
        checks.received(sent.packet(), now + historyOrigin);
      }
      journal.add(new Journal.Entry(id, sent.packet(), sent.sent(), now, Optional.empty()));
    }
  }

  /**
   * Checks a sent message for incorrect replies and endless traffic. Messages to a node that never
   * sends again don't count as endless traffic, because retrying them is correct.
   */
  private void check(Packet packet) {
    replies.sent(packet);
    if (NodeNames.isNode(packet.src())
        && NodeNames.isNode(packet.dest())
        && now <= lastSent(packet.dest())) {
      checks.sent(packet, now + historyOrigin);
    }
  }

  private long lastSent(String node) {
    return summary.lastSent.getOrDefault(node, 0L) - historyOrigin;
  }

  private boolean hadFault() {
    return !faults.isEmpty() && faults.get(0).begin() <= now;
  }

  /**
   * Records a message that never arrived. Maelstrom logs no cause, so this looks for a fault to
   * blame. The fault may begin after the send, because Maelstrom drops messages on delivery.
   * Nothing is delivered to a node that is down, so a partition can't be the cause then. Near the
   * end of the test, an unexplained message counts as still in flight.
   */
  private void addUnreceived(long id, Packet packet, Journal journal) {
    Optional<InjectedFault> outage = outages.during(packet.dest(), now, now);
    boolean isDown = outage.filter(it -> it.fault().kind().crashes()).isPresent();
    long due = outage.isPresent() ? now : now + summary.longestDelay;
    Optional<InjectedFault> cut =
        faults.stream()
            .filter(it -> !isDown && it.begin() <= due && now <= it.end().orElse(Long.MAX_VALUE))
            .filter(it -> it.fault().links().contains(new Link(packet.src(), packet.dest())))
            .findFirst();
    cut.ifPresent(InjectedFault::affect);
    Optional<InjectedFault> fault = cut.or(() -> outages.during(packet.dest(), now, due));
    if (fault.isEmpty() && due >= finalReadsBegin) {
      journal.underWay(id, packet, now);
    } else {
      long lost = Math.max(now, fault.map(InjectedFault::begin).orElse(now));
      String cause = fault.map(InjectedFault::name).orElse(Journal.NO_RECEIPT);
      pendingLosses.add(new Journal.Entry(id, packet, now, lost, Optional.of(cause)));
    }
  }

  /**
   * Builds the run's outcome. The operations are copied into a {@link History}, which saves memory
   * by sharing values among all reads from the same node.
   */
  private Outcome outcome(CheckResult checked, List<LoggedException> exceptions) {
    History converted = new History(() -> now, operation -> {});
    for (Operation original : history) {
      now = original.time();
      if (original.byClient() && original.isOkRead()) {
        converted.read(
            original.process(), scenario.nodeOf(original.process()), original.reading().all());
      } else {
        converted.add(
            original.process(),
            original.type(),
            original.function(),
            original.value(),
            original.error().stream().toArray());
      }
    }
    return new Outcome(
        scenario,
        converted.operations(),
        checked.workload(),
        checked.stats(),
        Verdict.VALID,
        net,
        new Lateness(),
        faults,
        Optional.empty(),
        findings.list(),
        exceptions,
        true,
        Optional.empty(),
        RecordedSchedule.of(earlyInvocations, scenario::nodeOf, List.of()),
        /* isSimulated= */ false);
  }
}
