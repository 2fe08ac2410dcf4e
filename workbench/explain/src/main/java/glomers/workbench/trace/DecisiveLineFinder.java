package glomers.workbench.trace;

import glomers.workbench.trace.EffectRecorder.Execution;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the effect that decided the failure of a recorded run, by trying each rule in turn.
 * Explanations state only what the recording shows or a replay has proved. They never call the
 * effect's source line wrong, because the mistake may lie elsewhere.
 */
final class DecisiveLineFinder {
  private final EffectRecorder run;
  private final List<Effect> effects;
  private final Optional<LostValue> loss;
  private final BiPredicate<Effect, Boolean> avoidsLoss;

  /**
   * Creates a finder for a recorded run.
   *
   * @param avoidsLoss replays the run with one effect altered, and returns true if that avoids the
   *     loss. If its second argument is true, later repetitions of the effect are altered too.
   */
  DecisiveLineFinder(
      EffectRecorder run, Optional<LostValue> loss, BiPredicate<Effect, Boolean> avoidsLoss) {
    this.run = run;
    this.loss = loss;
    this.avoidsLoss = avoidsLoss;
    effects = run.effects();
  }

  /** The effect that decided the failure, and an explanation. */
  record DecisiveEffect(Effect effect, String sentence) {}

  /** Tries the rules in order, and returns the first match. */
  Optional<DecisiveEffect> find() {
    return findException(
            false, effect -> true, "This line threw the run's first uncaught exception.")
        .or(this::findBlockingCall)
        .or(() ->
            loss.flatMap(lost ->
                findDiskLoss(lost)
                    .or(() -> findByReplay(lost))
                    .or(() -> findCaughtException(lost))));
  }

  /**
   * Finds a condition that kept a node from relaying the value that a peer had sent it. Returns
   * empty if any node tried to deliver the value. The condition gets no mark, because many correct
   * designs never relay.
   */
  Optional<Effect> findMissedRelay(LostValue lost) {
    if (effects.stream().anyMatch(lost::isDeliveryAttempt)) {
      return Optional.empty();
    }
    Predicate<Effect> isOnArrival =
        effect -> effect.event().packet().filter(lost::isIn).isPresent();
    Set<String> receivers =
        new LinkedHashSet<>(effects.stream().filter(isOnArrival).map(Effect::node).toList());
    involvedNodes(lost).forEach(receivers::remove);
    return candidates(
            effect -> effect.is(Action.Condition.class) && receivers.contains(effect.node()))
        .stream()
        .sorted(Comparator.comparing(effect -> !isOnArrival.test(effect)))
        .filter(effect -> avoidsLoss.test(effect, false))
        .findFirst();
  }

  private Optional<DecisiveEffect> findException(
      boolean isCaught, Predicate<Effect> predicate, String sentence) {
    return first(effect ->
            effect.action() instanceof Action.Throw thrown
                && thrown.isCaught() == isCaught
                && predicate.test(effect))
        .filter(effect -> effect.location().isKnown())
        .map(effect -> new DecisiveEffect(effect, sentence));
  }

  private Optional<DecisiveEffect> findBlockingCall() {
    return first(effect -> effect.is(Action.Block.class) && effect.location().isKnown())
        .map(effect -> new DecisiveEffect(effect, "This line blocked."));
  }

  /** Finds a caught exception that may have kept a node from storing the lost value. */
  private Optional<DecisiveEffect> findCaughtException(LostValue lost) {
    return findException(
        true,
        effect ->
            lost.nodes().contains(effect.node())
                && effect.event().packet().filter(lost::isIn).isPresent(),
        "This line threw an exception when value %s arrived. Your code or a CompletionStage caught the exception."
            .formatted(lost.value()));
  }

  /** Finds the effect to blame if a node wrote the value to disk but still lost it in a crash. */
  private Optional<DecisiveEffect> findDiskLoss(LostValue lost) {
    for (Execution execution : run.executions()) {
      List<Effect> appends =
          execution.effects.stream()
              .filter(effect -> effect.action() instanceof Action.Append)
              .toList();
      for (Effect effect : execution.effects) {
        if (appends.size() == 1
            && lost.nodes().contains(effect.node())
            && effect.action() instanceof Action.Change change
            && change.after().has(lost.value())
            && !change.before().has(lost.value())) {
          Optional<DecisiveEffect> found = checkRecovery(appends.get(0), change.name(), lost);
          if (found.isPresent()) {
            return found;
          }
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Finds why the value was not restored after a crash. Either the appended record was lost, or the
   * node rebuilt the given field without the value. Returns empty if neither can be shown.
   */
  private Optional<DecisiveEffect> checkRecovery(Effect append, String field, LostValue lost) {
    long value = lost.value();
    String record = ((Action.Append) append.action()).record();
    Optional<Effect> read =
        first(effect ->
            effect.follows(append)
                && effect.event().id() > append.event().id()
                && effect.action() instanceof Action.ReadDisk);
    if (read.isEmpty()) {
      return Optional.empty();
    }
    if (!((Action.ReadDisk) read.get().action()).records().contains(record)) {
      String sentence = "The node crashed before this record was synced, so the record was lost.";
      String early = "This line promised value %s before its record was synced.".formatted(value);
      // If another event replied, the one that appended the record did right to wait.
      return lost.promiseIn(run)
          .filter(reply -> reply.follows(append) && read.get().follows(reply))
          .filter(reply -> !reply.event().equals(append.event()) && reply.location().isKnown())
          .map(reply -> new DecisiveEffect(reply, early))
          .or(() -> Optional.of(new DecisiveEffect(append, sentence)));
    }
    List<Effect> filling =
        effects.stream()
            .filter(effect -> effect.event().equals(read.get().event()))
            .filter(effect ->
                effect.action() instanceof Action.Change change && change.name().equals(field))
            .toList();
    if (filling.stream().map(Effect::location).distinct().count() != 1) {
      return Optional.empty();
    }
    Effect last = filling.getLast();
    Snapshot filled = ((Action.Change) last.action()).after();
    String sentence =
        "The record \"%s\" was on disk, but this line rebuilt `%s` without value %s."
            .formatted(record, field, value);
    return Optional.of(new DecisiveEffect(last, sentence))
        .filter(found -> last.location().isKnown() && filled.isComplete() && !filled.has(value));
  }

  /**
   * Finds the latest effect that can be skipped or reversed to avoid the loss. If no single
   * alteration helps, tries skipping each effect together with its later repetitions.
   */
  private Optional<DecisiveEffect> findByReplay(LostValue lost) {
    Set<String> nodes = new LinkedHashSet<>(involvedNodes(lost).toList());
    nodes.addAll(lost.nodes());
    List<Effect> candidates =
        candidates(effect -> nodes.contains(effect.node()) || lost.gainBy(effect) < 0);
    for (boolean isPermanent : List.of(false, true)) {
      for (Effect effect : candidates) {
        if (!(isPermanent && effect.action() instanceof Action.Condition)
            && avoidsLoss.test(effect, isPermanent)) {
          return Optional.of(
              new DecisiveEffect(
                  effect, Descriptions.describeExperiment(effect, isPermanent, lost)));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the effects to try altering in replays, omitting most repeats. The latest come first,
   * because altering an early effect often avoids the loss by accident, for example by delaying a
   * message until a partition heals.
   */
  private List<Effect> candidates(Predicate<Effect> isRelevant) {
    int lastLoss =
        effects.stream()
            .filter(effect -> effect.action() instanceof Action.Send send && run.isLost(send))
            .mapToInt(Effect::id)
            .max()
            .orElse(-1);
    Map<List<Object>, Integer> countsInEvent = new LinkedHashMap<>();
    Set<List<Object>> tried = new LinkedHashSet<>();
    Set<List<Object>> occurrences = new LinkedHashSet<>();
    List<Effect> candidates = new ArrayList<>();
    for (Effect effect : effects) {
      if (effect.occurrence().isPresent()
          && effect.location().isKnown()
          && isRelevant.test(effect)
          && occurrences.add(List.of(effect.node(), effect.occurrence().get()))) {
        Object site = effect.occurrence().get().site();
        int iteration = countsInEvent.merge(List.of(effect.event().id(), site), 1, Integer::sum);
        boolean isAfterLastLoss = effect.id() > lastLoss;
        if (tried.add(
            List.of(effect.node(), site, iteration, isAfterLastLoss, fingerprint(effect)))) {
          candidates.add(effect);
        }
      }
    }
    Collections.reverse(candidates);
    return candidates;
  }

  private static List<Object> fingerprint(Effect effect) {
    if (effect.event().kind() != Event.Kind.TIMER) {
      return List.of(effect.action(), effect.state());
    }
    boolean onlyUpdatesCounters =
        effect.action() instanceof Action.Change change
            && change.onlyUpdatesCounters(effect.event());
    return List.of(
        onlyUpdatesCounters ? "" : effect.action(),
        effect.state().values().stream().map(Snapshot::withoutCounters).toList());
  }

  /**
   * Returns the nodes that received the lost value from a client or tried to deliver it to a node
   * that lacks it at the end. This narrows the search: making an uninvolved node relay the value
   * might avoid the loss, but would not reveal the bug.
   */
  private Stream<String> involvedNodes(LostValue lost) {
    Stream<String> origins =
        run.executions().stream()
            .map(execution -> execution.event)
            .filter(event ->
                Descriptions.isClient(event.peer())
                    && event.packet().filter(lost::isIn).isPresent())
            .map(Event::node);
    Stream<String> senders = effects.stream().filter(lost::isDeliveryAttempt).map(Effect::node);
    return Stream.concat(origins, senders);
  }

  private Optional<Effect> first(Predicate<Effect> predicate) {
    return effects.stream().filter(predicate).findFirst();
  }
}
