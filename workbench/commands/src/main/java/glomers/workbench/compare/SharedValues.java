package glomers.workbench.compare;

import glomers.workbench.checker.SetFull;
import glomers.workbench.checker.SetFull.Fate;
import glomers.workbench.checker.SetFull.ValueFate;
import glomers.workbench.history.Operation;
import glomers.workbench.history.Operation.Type;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The values that were broadcast in all runs of a scenario, and which of them show most about the
 * differences between the programs. Immutable.
 */
final class SharedValues {
  /** How many values of each kind are chosen. */
  private static final int OF_A_KIND = 3;

  /** The page has each chosen value once for each program, so more programs must not add more. */
  private static final int MOST = 16;

  private final List<Outcome> outcomes;
  private final List<Map<Long, ValueFate>> fates = new ArrayList<>(); // by run, then by value
  private final List<Set<Long>> missing = new ArrayList<>(); // by run
  private final Set<Long> values = new LinkedHashSet<>(); // in the order of their broadcasts

  /**
   * @param outcomes the outcomes of the programs, in their order
   * @param until values that were broadcast later are left out, in nanoseconds since the operations
   *     began
   */
  SharedValues(List<Outcome> outcomes, long until) {
    this.outcomes = outcomes;
    for (Outcome outcome : outcomes) {
      Map<Long, ValueFate> ofRun = new LinkedHashMap<>();
      SetFull.fates(outcome.history()).forEach(fate -> ofRun.put(fate.value(), fate));
      fates.add(ofRun);
      missing.add(new LinkedHashSet<>(MissingValues.of(outcome)));
    }

    for (Operation operation : outcomes.get(0).history()) {
      if (operation.byClient()
          && operation.type() == Type.INVOKE
          && operation.isBroadcast()
          && operation.time() <= until
          && fates.stream().allMatch(ofRun -> ofRun.containsKey(operation.broadcastValue()))) {
        values.add(operation.broadcastValue());
      }
    }
  }

  /**
   * The values that show most: first those that a program whose nodes send messages lost, and that
   * another program kept; then the one that explains each verdict; then those that each program
   * spread most slowly; and the first that were broadcast.
   */
  Set<Long> telling() {
    Set<Long> telling = new LinkedHashSet<>();
    addLostAndKept(telling);
    missing.forEach(
        ofRun -> ofRun.stream().limit(1).filter(values::contains).forEach(telling::add));
    addLatest(telling);
    values.stream().limit(OF_A_KIND).forEach(telling::add);
    return new LinkedHashSet<>(telling.stream().limit(MOST).toList());
  }

  /** Whether a program whose nodes send messages lost a value that another program kept. */
  boolean areSomeLostAndKept() {
    Set<Long> some = new LinkedHashSet<>();
    addLostAndKept(some);
    return !some.isEmpty();
  }

  private void addLostAndKept(Set<Long> telling) {
    for (int run = 0; run < outcomes.size(); run++) {
      if (outcomes.get(run).net().servers().sent() > 0) {
        missing.get(run).stream()
            .filter(values::contains)
            .filter(
                value -> IntStream.range(0, fates.size()).anyMatch(other -> isKept(other, value)))
            .limit(OF_A_KIND)
            .forEach(telling::add);
      }
    }
  }

  private void addLatest(Set<Long> telling) {
    for (Map<Long, ValueFate> ofRun : fates) {
      values.stream()
          .filter(value -> ofRun.get(value).fate() == Fate.STALE)
          .max(Comparator.comparingLong(value -> ofRun.get(value).latencyMillis().orElse(0)))
          .ifPresent(telling::add);
    }
  }

  /** A value that was never read is not kept: its node may have been down. */
  private boolean isKept(int run, long value) {
    return fates.get(run).get(value).fate() != Fate.NEVER_READ && !missing.get(run).contains(value);
  }

  /** What became of values in a run. */
  List<ValueFate> fates(int run, Set<Long> chosen) {
    return chosen.stream().map(fates.get(run)::get).toList();
  }
}
