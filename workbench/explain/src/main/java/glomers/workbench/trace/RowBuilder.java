package glomers.workbench.trace;

import glomers.workbench.finding.SourceLocation;
import glomers.workbench.text.Printable;
import glomers.workbench.trace.EffectRecorder.Execution;
import glomers.workbench.trace.Event.Kind;
import glomers.workbench.trace.KeyEventSelector.Selection;
import glomers.workbench.trace.Trace.Rank;
import glomers.workbench.trace.Trace.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds the rows that describe one event. A line that runs repeatedly gets one row for each
 * distinct thing that it does.
 */
final class RowBuilder {
  private static final int MAX_CHARS = 300;
  private static final String NO_CHANGE = "returns without a change that the trace can see";

  private final Execution execution;
  private final Descriptions descriptions;
  private final KeyEventSelector selector;
  private final Optional<LostValue> loss;
  private final int markedId;
  private final Optional<Effect> key;
  // The condition in this event that may have caused the failure, if any.
  private final Optional<Effect> decidingCondition;
  private final boolean mayBeDecisive;
  private final boolean hasMark;
  // Holds a (source location, action class) pair for each effect in this event.
  private final Set<List<Object>> actionsAtLines = new LinkedHashSet<>();
  private final Set<SourceLocation> shownCallers = new LinkedHashSet<>();

  /**
   * Creates a builder for the rows of {@code execution}.
   *
   * @param markedId the id of the effect that decided the failure; negative if there is none
   */
  RowBuilder(
      Execution execution,
      Descriptions descriptions,
      KeyEventSelector selector,
      Optional<LostValue> loss,
      int markedId) {
    this.execution = execution;
    this.descriptions = descriptions;
    this.selector = selector;
    this.loss = loss;
    this.markedId = markedId;
    hasMark = execution.effects.stream().anyMatch(effect -> effect.id() == markedId);
    key = selector.selectionOf(execution).flatMap(Selection::key);
    mayBeDecisive = selector.selectionOf(execution).filter(Selection::mayBeDecisive).isPresent();
    decidingCondition = selector.lastCondition(execution, key).filter(any -> mayBeDecisive);
    execution.effects.forEach(
        recorded -> actionsAtLines.add(List.of(recorded.location(), recorded.action().getClass())));
  }

  List<Row> build() {
    Map<List<Object>, List<Effect>> groups = new LinkedHashMap<>();
    for (Effect effect : execution.effects) {
      if (isShown(effect)) {
        groups.computeIfAbsent(groupKey(effect), any -> new ArrayList<>()).add(effect);
      }
    }
    List<Row> rows = new ArrayList<>(groups.values().stream().map(this::row).toList());
    SourceLocation end =
        execution.method == null
            ? execution.skippedCallback
            : execution.endedByCrash ? SourceLocation.NONE : execution.end;
    String ending = ending();
    if (ending.isEmpty() && rows.isEmpty() && selector.round.isPresent()) {
      ending = execution.method == null ? "none of the program's code runs" : NO_CHANGE;
    }
    boolean hasRow = end.isKnown() && rows.stream().anyMatch(row -> row.location().equals(end));
    if (selector.unanswered.equals(Optional.of(execution))) {
      rows.add(new Row(end, "returns without replying to the client", List.of(), Rank.KEY, false));
    } else if (!ending.isEmpty() && (!hasRow || takesCaseAt(end))) {
      rows.add(new Row(end, ending, List.of(), Rank.VALUE, false));
    }
    return rows;
  }

  /** The row of a case does not tell what the case's code does, even if they share a line. */
  private boolean takesCaseAt(SourceLocation line) {
    return execution.effects.stream().anyMatch(it -> it.location().equals(line) && isCase(it));
  }

  private static boolean isCase(Effect effect) {
    return effect.action() instanceof Action.Condition condition && condition.source().isCase();
  }

  private boolean isShown(Effect effect) {
    if (effect.action() instanceof Action.SetTimer set && set.isOfWait()) {
      return false;
    } else if (effect.id() == markedId || selector.isKey(effect)) {
      return true;
    } else if (effect.is(Action.Condition.class)) {
      // Hide a condition such as `if (set.add(x))` when its state change already shows the outcome.
      return !sharesLineWith(effect, Action.Change.class);
    } else if (effect.action() instanceof Action.Lookup lookup) {
      return lookup.isNoOp() || !sharesLineWith(effect, Action.Condition.class);
    }
    return !effect.is(Action.ReadDisk.class) || execution.event.kind() != Kind.START;
  }

  /**
   * Returns a grouping key. Effects with equal keys share a row. The condition that decided the
   * failure gets a unique key, so that its outcome is shown separately.
   */
  private List<Object> groupKey(Effect effect) {
    Action action = effect.action();
    Object detail =
        action instanceof Action.Change change
            ? change.name()
            : action instanceof Action.Send
                    || action instanceof Action.Log
                    || action instanceof Action.ThreadStep
                ? descriptions.of(effect)
                : "";
    boolean hasOwnRow = effect.id() == markedId && !effect.is(Action.Change.class);
    return List.of(effect.location(), action.getClass(), detail, hasOwnRow);
  }

  private Row row(List<Effect> group) {
    Effect best =
        group.stream()
            .min(
                Comparator.comparing(this::rank)
                    .thenComparing(effect -> !selector.isKey(effect))
                    .thenComparing(effect -> !selector.concernsLackingNode(effect))
                    .thenComparing(this::isAfterCause)
                    .thenComparing(effect -> -effect.id()))
            .orElseThrow();
    String text = descriptions.of(best);
    if (best.is(Action.Send.class)) {
      text += descriptions.destinations(group);
    } else if (best.is(Action.SetTimer.class) && selector.lap.isPresent()) {
      text = (best.location().isKnown() || !text.startsWith("sets") ? "" : "node.every ") + text;
      text += group.size() > 1 ? " and " + (group.size() - 1) + " more" : "";
    } else if (best.action() instanceof Action.Condition condition && best.id() != markedId) {
      text += describeFrequency(condition);
    } else if (group.get(0).action() instanceof Action.Change first
        && group.getLast().action() instanceof Action.Change last
        && !first.before().equals(last.after())) {
      text =
          descriptions.of(
              best.withAction(new Action.Change(first.name(), first.before(), last.after())));
    }
    text = Printable.text(text.replace('\n', ' '), MAX_CHARS);
    boolean movesValue = loss.isPresent() && group.stream().mapToInt(loss.get()::gainBy).sum() != 0;
    return new Row(best.location(), text, callersOf(best), rank(best), movesValue);
  }

  /**
   * Describes how often a condition had this outcome, such as ", 2 of 3 times", because later rows
   * may stem from the opposite outcome. Returns "" if the outcome never varied in this event.
   */
  private String describeFrequency(Action.Condition condition) {
    List<Boolean> outcomes = new ArrayList<>();
    for (Effect effect : execution.effects) {
      if (effect.action() instanceof Action.Condition other
          && other.source().equals(condition.source())) {
        outcomes.add(other.isTrue());
      }
    }
    int same = Collections.frequency(outcomes, condition.isTrue());
    return same < outcomes.size() ? ", " + same + " of " + outcomes.size() + " times" : "";
  }

  /** In a lap, a row shows the outcome of a condition that led to the next event. */
  private boolean isAfterCause(Effect effect) {
    return selector.lap.isPresent()
        && execution.effects.stream().noneMatch(it -> selector.isKey(it) && it.id() > effect.id());
  }

  /** Returns the callers to show in an effect's row. More important effects show more callers. */
  private List<SourceLocation> callersOf(Effect effect) {
    if (effect.id() == markedId) {
      return effect.callers();
    }
    boolean isKey = rank(effect) == Rank.KEY;
    SourceLocation entry = execution.executedLines.stream().findFirst().orElse(SourceLocation.NONE);
    return effect.callers().stream()
        .limit(isKey ? 2 : hasMark ? 1 : 0)
        .filter(caller -> !caller.equals(entry) && shownCallers.add(caller))
        .toList();
  }

  private Rank rank(Effect effect) {
    Action action = effect.action();
    if (effect.id() == markedId) {
      return Rank.MARKED;
    } else if (selector.isKey(effect)
        || action instanceof Action.Throw
        || action instanceof Action.Block
        || action instanceof Action.MissedKey
        || (key.isEmpty() && isSameEffect(decidingCondition, effect))
        || (selector.lap.isPresent() && explainsLap(effect))) {
      return Rank.KEY;
    } else if (action instanceof Action.Log) {
      return Rank.LOG;
    } else if (action instanceof Action.Send send && Descriptions.isClient(send.packet().dest())) {
      return execution.endedByCrash ? Rank.VALUE : Rank.ASIDE;
    } else if (action instanceof Action.Lookup lookup && !lookup.isNoOp()) {
      return leadsToDecision(effect) ? Rank.KEY : Rank.ASIDE;
    } else if (isSameEffect(decidingCondition, effect)
        || loss.filter(lost -> lost.isMovedBy(effect)).isPresent()) {
      return Rank.VALUE;
    } else if (action instanceof Action.Change change
        && (change.storesTimer() || sharesLineWith(effect, Action.Log.class))) {
      return Rank.ASIDE; // the change only stores a timer or is part of logging, so it ranks last
    } else if (descriptions.isNextTick(effect) || execution.event.kind() == Kind.START) {
      return Rank.ASIDE;
    } else if (isCase(effect)) {
      return Rank.ASIDE; // the rows that follow show which case ran
    }
    boolean isContext =
        Stream.of(Action.Condition.class, Action.Change.class, Action.SetTimer.class)
            .anyMatch(effect::is);
    return isContext || !mayBeDecisive ? Rank.CONTEXT : Rank.VALUE;
  }

  private static boolean explainsLap(Effect effect) {
    return effect.is(Action.SetTimer.class) || effect.is(Action.Decision.class) || effect.isNoOp();
  }

  /** Whether {@code lookup} directly precedes an effect that may explain the failure. */
  private boolean leadsToDecision(Effect lookup) {
    return mayBeDecisive
        && execution.effects.stream()
            .filter(next -> next.id() > lookup.id() && !next.is(Action.Lookup.class))
            .findFirst()
            .filter(next ->
                isSameEffect(decidingCondition, next)
                    || isSameEffect(key, next)
                    || next.is(Action.Throw.class))
            .isPresent();
  }

  /** Returns the text of the event's closing row, such as "no callback runs", or "". */
  private String ending() {
    Kind kind = execution.event.kind();
    boolean isTimed = kind == Kind.TIMER || kind == Kind.TIMEOUT;
    if (execution.endedByCrash) {
      return "the node crashes here";
    } else if (execution.has(Action.ThreadStep.class)) {
      return ""; // the steps of its threads say how it ends
    } else if (kind == Kind.TIMEOUT && execution.method == null) {
      return execution.skippedCallback.isKnown()
          ? "this callback runs only if a reply arrives"
          : "no callback runs";
    } else if (!execution.end.isKnown()
        || execution.has(Action.Throw.class)
        || execution.has(Action.Block.class)) {
      return "";
    } else if (selector.round.isPresent()) {
      boolean isIdle =
          Stream.of(
                  Action.Change.class,
                  Action.Cancel.class,
                  Action.Lookup.class,
                  Action.SetTimer.class,
                  Action.Send.class)
              .noneMatch(execution::has);
      boolean isAnswer = selector.round.get().arrival().equals(Optional.of(execution));
      return isAnswer && isIdle ? NO_CHANGE : "";
    } else if (isTimed && !execution.has(Action.SetTimer.class) && selector.lap.isEmpty()) {
      return !execution.has(Action.Send.class)
          ? "returns without sending a message or setting a timer"
          : kind == Kind.TIMER ? "returns without setting a new timer" : "";
    }
    return loss.filter(
            lost -> mayBeDecisive && execution.event.packet().filter(lost::isIn).isPresent())
        .filter(
            lost -> lost.nodes().contains(execution.event.node()) && !lost.isStoredIn(execution))
        .filter(lost -> execution.state.values().stream().allMatch(Snapshot::isComplete))
        .map(lost -> "returns without storing value " + lost.value() + " in a field")
        .orElse("");
  }

  private boolean sharesLineWith(Effect effect, Class<? extends Action> kind) {
    return actionsAtLines.contains(List.of(effect.location(), kind));
  }

  private static boolean isSameEffect(Optional<Effect> candidate, Effect other) {
    return candidate.isPresent() && candidate.get().id() == other.id();
  }
}
