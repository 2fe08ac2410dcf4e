package glomers.workbench.trace;

import glomers.workbench.finding.Finding;
import glomers.workbench.run.Timeouts;
import glomers.workbench.trace.EffectRecorder.Execution;
import glomers.workbench.trace.Event.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Selects the few events, across all nodes, that explain a failure: where the lost value travelled,
 * where it stopped, and what last wrote the state that stopped it. If a retry never ends, selects
 * one round of it. Of a message storm, it selects one lap.
 */
final class KeyEventSelector {
  /** The maximum number of events selected merely because they logged or threw something. */
  private static final int MAX_LOGGING_EVENTS = 6;

  private static final int MAX_CRASHES = 5;

  private final EffectRecorder run;
  private final Optional<LostValue> loss;
  final Optional<RetryRound> round;
  final Optional<StormLap> lap;
  Optional<Execution> unanswered = Optional.empty(); // a handler that left its client waiting
  private final boolean isMarked;
  private final Map<Execution, Selection> selections = new LinkedHashMap<>();
  private final Set<Integer> keyEffectIds = new LinkedHashSet<>();

  /**
   * Describes why an event was selected.
   *
   * @param order the event's rank by importance; 0 is the most important
   * @param key the effect for which the event was selected, if any
   * @param mayBeDecisive whether a decision in this event may have caused the failure
   * @param titleSuffix the text to append to the event's title
   */
  record Selection(int order, Optional<Effect> key, boolean mayBeDecisive, String titleSuffix) {}

  /**
   * Selects the events of a run.
   *
   * @param missedRelay the result of {@link DecisiveLineFinder#findMissedRelay}
   * @param ofClient the finding of a read that lists a value twice, or of a missing reply
   */
  KeyEventSelector(
      EffectRecorder run,
      Optional<LostValue> loss,
      Optional<Effect> marked,
      Optional<Effect> missedRelay,
      Optional<RetryRound> round,
      Optional<StormLap> lap,
      Optional<Finding> ofClient) {
    this.run = run;
    this.lap = lap;
    this.round = round;
    this.loss = loss;
    isMarked = marked.isPresent();
    marked.ifPresent(mark -> add(mark, true));
    run.executions().stream()
        .filter(it -> it.event.kind() == Kind.CRASH && !isSequence())
        .limit(MAX_CRASHES)
        .forEach(crash -> add(crash, false, describeUnsynced(crash.event)));
    Optional<Execution> decisive = marked.map(this::executionOf);
    Optional<Effect> cause = decisive.flatMap(this::causingSend);
    if (cause.isPresent()
        && (loss.isEmpty()
            || isOnLackingNode(executionOf(cause.get()))
            || isOnLackingNode(decisive.get()))) {
      add(cause.get(), true);
    }
    loss.ifPresent(lost -> followValue(lost, missedRelay));
    ofClient.filter(any -> loss.isEmpty() && !isSequence()).ifPresent(this::followClient);
    List<Execution> selected = List.copyOf(selections.keySet());
    if (decisive.filter(candidate -> candidate.event.kind() == Kind.REPLY).isPresent()) {
      cause
          .map(this::executionOf)
          .flatMap(this::causingSend)
          .ifPresent(request -> add(request, false));
    }
    selected.forEach(this::addWriters);
    round.ifPresent(this::followRetry);
    lap.ifPresent(this::followStorm);
    if (loss.isEmpty() && !isSequence() && !isMarked) {
      run.effects().stream()
          .filter(effect -> effect.is(Action.Log.class) || effect.is(Action.Throw.class))
          .map(this::executionOf)
          .distinct()
          .limit(MAX_LOGGING_EVENTS)
          .forEach(execution -> add(execution, false, ""));
    }
  }

  /** Returns why the event was selected, or empty if it was not. */
  Optional<Selection> selectionOf(Execution execution) {
    return Optional.ofNullable(selections.get(execution));
  }

  boolean isKey(Effect effect) {
    return keyEffectIds.contains(effect.id());
  }

  /** Whether the selected events are read as one sequence, in which each event happens once. */
  boolean isSequence() {
    return round.isPresent() || lap.isPresent();
  }

  /** Returns a suffix for a crash's title that names the records which were not synced. */
  private String describeUnsynced(Event crash) {
    List<String> records = new ArrayList<>();
    for (Execution it : run.executions().subList(0, crash.id())) {
      for (Effect effect : isOnNode(it, crash.node()) ? it.effects : List.<Effect>of()) {
        if (effect.action() instanceof Action.Append(String record)) {
          records.add(record);
        } else if (effect.is(Action.Sync.class)
            || (effect.is(Action.ReadDisk.class) && it.event.kind() == Kind.RESTART)) {
          records.clear();
        }
      }
    }
    return records.isEmpty() ? "" : ", and " + Descriptions.unsynced(records);
  }

  private void followClient(Finding finding) {
    if (finding.subject() instanceof Finding.Reads reads && reads.repeated().isPresent()) {
      followDuplicate(finding, reads.repeated().orElseThrow());
    } else if (!isMarked) {
      unanswered = first(-1, this::leavesClientWaiting);
      unanswered.ifPresent(this::followRequest);
    }
  }

  /** A reply may be deferred, so this also selects the events in which it could have been sent. */
  private void followRequest(Execution handler) {
    add(handler, true, "");
    first(handler.event.id(), it -> causingSend(it).filter(handler.effects::contains).isPresent())
        .ifPresent(peer -> add(peer, true, ""));
    last(whileClientWaits(handler).toList(), it -> it.method != null && isFromPeer(it))
        .ifPresent(chance -> add(chance, true, ""));
  }

  /** Returns the events of a handler's node, from its own until its client gives up. */
  private Stream<Execution> whileClientWaits(Execution handler) {
    return run.executions().stream()
        .skip(handler.event.id())
        .takeWhile(it -> it.event.time() < handler.event.time() + Timeouts.MAELSTROM.answerNanos())
        .filter(it -> isOnNode(it, handler.event.node()));
  }

  /** Whether a handler returns, and its client gets no reply in time although the node is up. */
  private boolean leavesClientWaiting(Execution handler) {
    String client = handler.event.peer();
    Predicate<Effect> isReply = it -> it.is(Action.Send.class) && it.packet().dest().equals(client);
    return Descriptions.isClient(client)
        && handler.end.isKnown()
        && !handler.has(Action.Throw.class)
        && !handler.has(Action.ThreadStep.class)
        && whileClientWaits(handler)
            .noneMatch(
                it -> it.event.kind() == Kind.CRASH || it.effects.stream().anyMatch(isReply));
  }

  /** Selects the line that stored a value for the second time, and the line that did so first. */
  private void followDuplicate(Finding finding, long value) {
    LostValue counted = new LostValue(value, List.of(), new TreeSet<>());
    List<Effect> stores =
        run.effects().stream()
            .filter(it -> finding.node().equals(Optional.of(it.node())) && counted.gainBy(it) > 0)
            .toList();
    stores.stream()
        .filter(it -> change(it).after().count(value) > 1)
        .findFirst()
        .ifPresent(second -> {
          add(second, true);
          last(
                  stores,
                  it -> it.id() < second.id() && change(it).name().equals(change(second).name()))
              .ifPresent(first -> add(first, true));
        });
  }

  private static Action.Change change(Effect effect) {
    return (Action.Change) effect.action();
  }

  /** Selects a lap's events. Its two ends come first, so a long lap loses its middle. */
  private void followStorm(StormLap storm) {
    add(executionOf(storm.first()), false, isMarked ? "; a lap of the storm begins" : "");
    add(storm.first(), false);
    add(storm.last(), false);
    storm.causes().forEach(cause -> add(cause, false));
  }

  private void followRetry(RetryRound retry) {
    retry.arrival().ifPresent(arrival -> addReceipt(arrival, ""));
    addReceipt(retry.delivery(), retry.answer().isEmpty() ? "; nothing is sent back" : "");
    retry.answer().ifPresent(answer -> add(answer, false));
    retry.resend().ifPresent(resend -> add(resend, true));
    add(retry.send(), false);
    timeoutOf(retry.send()).filter(it -> it.method != null).ifPresent(it -> add(it, true, ""));
    // The learner may have added a log line elsewhere, to look at the sender's state.
    run.effects().stream()
        .filter(
            it -> it.is(Action.Log.class) && it.location().isKnown() && it.follows(retry.send()))
        .map(this::executionOf)
        .filter(execution -> !selections.containsKey(execution))
        .findFirst()
        .ifPresent(execution -> add(execution, false, ""));
  }

  /** Selects an event that handles a message, and what the library decided or logged in it. */
  private void addReceipt(Execution execution, String titleSuffix) {
    add(execution, true, titleSuffix);
    execution.effects.stream()
        .filter(effect ->
            effect.is(Action.Decision.class)
                || (effect.is(Action.Log.class) && !effect.location().isKnown()))
        .forEach(effect -> add(effect, true));
  }

  private void followValue(LostValue lost, Optional<Effect> missedRelay) {
    Optional<Execution> origin =
        first(
            -1,
            candidate -> deliversValue(candidate) && Descriptions.isClient(candidate.event.peer()));
    Optional<Execution> delivery = first(-1, this::deliversToLackingNode);
    Optional<Effect> attempt =
        delivery.flatMap(this::causingSend).or(() -> last(run.effects(), lost::isDeliveryAttempt));
    delivery.ifPresent(candidate -> add(candidate, true, ""));
    attempt.ifPresent(send -> add(send, false));
    origin.ifPresent(
        candidate -> add(candidate, attempt.isEmpty() || isOnLackingNode(candidate), ""));
    addAcknowledgements(lost);
    addRestarts(origin.map(candidate -> candidate.event.id()).orElse(-1));
    Optional<Execution> holder = attempt.map(this::executionOf).or(() -> origin);
    Optional<Execution> last = delivery.or(() -> holder);
    if (delivery.isEmpty()) {
      attempt.ifPresent(this::addTimeout);
    }
    last.filter(candidate -> !isMarked || isOnLackingNode(candidate))
        .ifPresent(candidate -> addRemoval(candidate, lost));
    last.filter(candidate -> !isOnLackingNode(candidate))
        .ifPresent(candidate -> addMissedChances(candidate.event.node(), lost));
    missedRelay.ifPresent(condition -> add(condition, true));
    if (attempt.isEmpty() && !isMarked) {
      // The value was never sent to a node that lacks it, so show who could have relayed it.
      last(
              run.executions(),
              candidate ->
                  deliversValue(candidate) && isFromPeer(candidate) && lost.isStoredIn(candidate))
          .ifPresent(candidate -> add(candidate, true, ""));
    }
    holder.ifPresent(candidate -> addSetup(candidate.event.node(), lost));
  }

  /**
   * Selects the events in which the value was acknowledged: to a client, and to a peer by a node
   * that lacks it at the end. They need not be the events in which it first arrived.
   */
  private void addAcknowledgements(LostValue lost) {
    Optional<Effect> toPeer =
        run.effects().stream()
            .filter(it -> it.is(Action.Send.class) && it.packet().dest().equals(it.event().peer()))
            .filter(it -> deliversToLackingNode(executionOf(it)))
            .findFirst();
    Stream.concat(lost.promiseIn(run).stream(), toPeer.stream())
        .filter(reply -> !selections.containsKey(executionOf(reply)))
        .forEach(reply -> add(reply, false));
  }

  /** Selects the timeout of the given RPC, if it helps to show how the sender reacted. */
  private void addTimeout(Effect attempt) {
    timeoutOf(attempt)
        .filter(candidate ->
            candidate.method != null
                || (!isMarked && nextTimer(attempt.node(), candidate.event.id()).isEmpty()))
        .ifPresent(candidate -> add(candidate, true, ""));
  }

  private Optional<Execution> timeoutOf(Effect send) {
    long request = send.packet().msgId().orElse(-1);
    return first(
        send.event().id(),
        it -> isOnNode(it, send.node(), Kind.TIMEOUT) && it.event.cause() == request);
  }

  /**
   * Selects the next restart of each node that already has a selected event.
   *
   * @param after the id of the event after which the search starts
   */
  private void addRestarts(int after) {
    for (String node :
        selections.keySet().stream().map(candidate -> candidate.event.node()).distinct().toList()) {
      first(after, it -> isOnNode(it, node, Kind.RESTART)).ifPresent(it -> add(it, true, ""));
    }
  }

  /** Selects events in which {@code node} missed a chance to send the lost value. */
  private void addMissedChances(String node, LostValue lost) {
    int after =
        last(
                run.executions(),
                candidate -> isOnNode(candidate, node) && selections.containsKey(candidate))
            .orElseThrow()
            .event
            .id();
    Optional<Execution> timer = nextTimer(node, after);
    timer.ifPresent(candidate -> add(candidate, true, describeOmission(candidate, lost)));
    Predicate<Execution> isFromLackingNode =
        candidate ->
            candidate.event.packet().isPresent() && lost.nodes().contains(candidate.event.peer());
    first(
            after,
            isFromLackingNode.and(
                candidate -> isOnNode(candidate, node) && candidate.method != null))
        .filter(candidate -> timer.isEmpty() || !isMarked)
        .ifPresent(candidate -> add(candidate, true, describeOmission(candidate, lost)));
    last(run.executions(), candidate -> timer.isEmpty() && isOnNode(candidate, node, Kind.TIMER))
        .ifPresent(candidate ->
            add(
                candidate,
                true,
                isFollowedByTimer(candidate) ? "" : "; no more timers fire on this node"));
  }

  /**
   * Returns a suffix for the event's title, such as "; value 3 is not sent to n2". Returns "" if
   * the event's handler never sends values to peers, because such a handler is not to blame.
   */
  private String describeOmission(Execution execution, LostValue lost) {
    boolean sendsValues =
        run.effects().stream()
            .filter(effect -> Objects.equals(executionOf(effect).method, execution.method))
            .anyMatch(lost::isSpreadBy);
    String nodes = String.join(", ", lost.nodes());
    return sendsValues ? "; value " + lost.value() + " is not sent to " + nodes : "";
  }

  /** Whether the node sets a timer during or after the event, even a timer that never fires. */
  private boolean isFollowedByTimer(Execution execution) {
    Event event = execution.event;
    return first(
            event.id() - 1,
            candidate -> isOnNode(candidate, event.node()) && candidate.has(Action.SetTimer.class))
        .isPresent();
  }

  /**
   * Selects the event in which a node last removed the lost value from a field or, failing that,
   * omitted it from a reply to a read.
   *
   * @param from the event at which the search starts; only that event's node is searched
   */
  private void addRemoval(Execution from, LostValue lost) {
    Predicate<Effect> isLater =
        effect ->
            isOnNode(executionOf(effect), from.event.node())
                && effect.event().id() >= from.event.id();
    Optional<Effect> read =
        last(
                run.effects(),
                isLater.and(effect ->
                    effect.action() instanceof Action.Send send
                        && Descriptions.isClient(send.packet().dest())))
            .filter(reply ->
                isOnLackingNode(from)
                    && lost.isStoredIn(from)
                    && reply.state().values().stream().anyMatch(field -> field.has(lost.value())));
    last(run.effects(), isLater.and(effect -> lost.gainBy(effect) < 0))
        .or(() -> read)
        .ifPresent(effect -> add(effect, true));
  }

  /**
   * Selects setup mistakes, which can happen long before the value is broadcast: reading the peer
   * list while it is still empty, or storing the same collection in several places.
   */
  private void addSetup(String node, LostValue lost) {
    Predicate<Effect> isOnSelectedNode =
        effect ->
            selections.keySet().stream().anyMatch(candidate -> isOnNode(candidate, effect.node()));
    last(
            run.effects(),
            effect -> effect.action() == Action.Lookup.NO_PEERS && isOnSelectedNode.test(effect))
        .ifPresent(effect -> add(effect, false));
    List<String> fields =
        run.effects().stream()
            .filter(effect -> lost.gainBy(effect) > 0)
            .map(effect -> ((Action.Change) effect.action()).name())
            .toList();
    run.effects().stream()
        .filter(effect -> effect.node().equals(node))
        .filter(effect ->
            effect.action() instanceof Action.Alias alias
                && fields.stream().anyMatch(alias.first()::startsWith))
        .findFirst()
        .ifPresent(effect -> add(effect, false));
  }

  /** Selects up to two earlier events that wrote the inputs to a decision in the given event. */
  private void addWriters(Execution execution) {
    Selection selection = selections.get(execution);
    selection
        .key
        .filter(key -> !key.is(Action.Send.class) && !key.is(Action.Change.class))
        .or(() -> lastCondition(execution, selection.key))
        .filter(deciding -> selection.mayBeDecisive)
        .stream()
        .flatMap(deciding -> deciding.writers().stream())
        .sorted(Comparator.reverseOrder())
        .map(run.effects()::get)
        .filter(writer -> writer.event().kind() != Kind.START && executionOf(writer) != execution)
        .limit(2)
        .forEach(writer -> add(writer, true));
  }

  /**
   * Returns the last condition evaluated in an event, preferring one about a peer that lacks the
   * lost value. A call with no effect, such as a failed {@code remove}, also counts as a condition.
   *
   * @param before if present, only the effects that precede it are searched
   */
  Optional<Effect> lastCondition(Execution execution, Optional<Effect> before) {
    int end = before.map(Effect::id).orElse(Integer.MAX_VALUE);
    Predicate<Effect> isCondition =
        effect -> effect.id() < end && (effect.is(Action.Condition.class) || effect.isNoOp());
    return last(execution.effects, isCondition.and(this::concernsLackingNode))
        .or(() -> last(execution.effects, isCondition));
  }

  boolean concernsLackingNode(Effect effect) {
    return loss.filter(lost -> lost.nodes().contains(effect.peer())).isPresent();
  }

  /** Returns the effect that sent the message handled in this event, if a node sent it. */
  private Optional<Effect> causingSend(Execution execution) {
    Object packet = execution.event.packet().orElse(null);
    return last(
        run.effects(),
        effect -> effect.action() instanceof Action.Send send && send.packet() == packet);
  }

  private Optional<Execution> nextTimer(String node, int after) {
    return first(after, candidate -> isOnNode(candidate, node, Kind.TIMER));
  }

  private void add(Effect key, boolean mayBeDecisive) {
    keyEffectIds.add(key.id());
    selections.putIfAbsent(
        executionOf(key), new Selection(selections.size(), Optional.of(key), mayBeDecisive, ""));
  }

  private void add(Execution execution, boolean mayBeDecisive, String titleSuffix) {
    selections.putIfAbsent(
        execution, new Selection(selections.size(), Optional.empty(), mayBeDecisive, titleSuffix));
  }

  private Execution executionOf(Effect effect) {
    return run.executions().get(effect.event().id());
  }

  private boolean deliversValue(Execution execution) {
    return execution.event.packet().filter(loss.orElseThrow()::isIn).isPresent();
  }

  private boolean deliversToLackingNode(Execution execution) {
    return deliversValue(execution) && isFromPeer(execution) && isOnLackingNode(execution);
  }

  private boolean isOnLackingNode(Execution execution) {
    return loss.orElseThrow().nodes().contains(execution.event.node());
  }

  private static boolean isFromPeer(Execution execution) {
    return !Descriptions.isClient(execution.event.peer());
  }

  private static boolean isOnNode(Execution execution, String node, Kind kind) {
    return isOnNode(execution, node) && execution.event.kind() == kind;
  }

  private static boolean isOnNode(Execution execution, String node) {
    return execution.event.node().equals(node);
  }

  private Optional<Execution> first(int after, Predicate<Execution> predicate) {
    return run.executions().stream().skip(after + 1L).filter(predicate).findFirst();
  }

  private static <T> Optional<T> last(List<T> all, Predicate<T> predicate) {
    return all.stream().filter(predicate).reduce((earlier, later) -> later);
  }
}
