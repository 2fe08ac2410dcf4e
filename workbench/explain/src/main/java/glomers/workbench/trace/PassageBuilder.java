package glomers.workbench.trace;

import glomers.workbench.trace.EffectRecorder.Execution;
import glomers.workbench.trace.KeyEventSelector.Selection;
import glomers.workbench.trace.Trace.Passage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes the events of a recorded run, with one {@link Passage} for each event. An event that
 * repeats while the node's state is unchanged gets a single passage with a repeat count. Events
 * selected by {@link KeyEventSelector} are never merged into an earlier passage. Those of a {@link
 * RetryRound} or a {@link StormLap} have no count either, because they are read as one sequence.
 */
final class PassageBuilder {
  private PassageBuilder() {}

  static List<Passage> of(
      EffectRecorder run,
      Descriptions descriptions,
      KeyEventSelector selector,
      Optional<LostValue> loss,
      Optional<Effect> marked) {
    Map<Execution, Integer> repeats = new LinkedHashMap<>();
    // Each node's earlier events are indexed by fingerprint, so that repeats can be recognised.
    Map<String, Map<List<Object>, Execution>> foldTargets = new LinkedHashMap<>();
    for (Execution execution : run.executions()) {
      Map<List<Object>, Execution> nodeTargets =
          foldTargets.computeIfAbsent(execution.event.node(), node -> new LinkedHashMap<>());
      List<Object> fingerprint = fingerprint(execution, descriptions);
      if (execution.event.kind() == Event.Kind.CRASH || changesState(execution)) {
        nodeTargets.clear();
      } else if (selector.selectionOf(execution).isEmpty()
          && nodeTargets.containsKey(fingerprint)) {
        repeats.merge(nodeTargets.get(fingerprint), 1, Integer::sum);
        continue;
      } else if (!selector.isSequence() || selector.selectionOf(execution).isEmpty()) {
        nodeTargets.put(fingerprint, execution);
      }
      repeats.put(execution, 0);
    }
    List<Passage> passages = new ArrayList<>();
    repeats.forEach((execution, repeatCount) -> {
      Optional<Selection> selection = selector.selectionOf(execution);
      passages.add(
          new Passage(
              execution.event.node(),
              descriptions.seconds(execution.event.time()),
              descriptions.title(execution)
                  + (repeatCount > 0 ? " (" + (repeatCount + 1) + " times)" : "")
                  + selection.map(Selection::titleSuffix).orElse(""),
              new RowBuilder(
                      execution, descriptions, selector, loss, marked.map(Effect::id).orElse(-1))
                  .build(),
              List.copyOf(execution.executedLines),
              selection.map(Selection::order).orElse(Passage.NOT_SELECTED)));
    });
    return passages;
  }

  private static List<Object> fingerprint(Execution execution, Descriptions descriptions) {
    List<Object> parts =
        new ArrayList<>(List.of(descriptions.title(execution), execution.executedLines));
    execution.event.packet().map(Descriptions::fields).ifPresent(parts::add);
    for (Effect effect : execution.effects) {
      if (effect.is(Action.Send.class)) {
        parts.add(descriptions.of(effect) + descriptions.destinations(List.of(effect)));
      } else if (effect.is(Action.Log.class)
          || effect.is(Action.Decision.class)
          || effect.is(Action.Throw.class)
          || effect.is(Action.Cancel.class)) {
        parts.add(effect.action());
      }
    }
    return parts;
  }

  private static boolean changesState(Execution execution) {
    return execution.effects.stream()
        .anyMatch(effect ->
            effect.action() instanceof Action.Change change
                && !change.onlyUpdatesCounters(execution.event));
  }
}
