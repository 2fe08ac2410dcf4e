package glomers.workbench.shrink;

import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Shrinks a scenario by removing faults and simplifying those that remain. It then removes
 * operations, replaces broadcasts with reads, and renumbers the values from 0.
 */
final class FewerEvents implements Reduction {
  @Override
  public Scenario reduce(Scenario scenario, Predicate<Scenario> fails) {
    Scenario best =
        withFaults(
            scenario,
            DeltaDebugging.minimize(
                scenario.schedule().scheduledFaults(),
                subset -> fails.test(withFaults(scenario, subset))));
    for (int i = 0; i < best.schedule().scheduledFaults().size(); i++) {
      best = simplifyFault(best, i, fails);
    }
    Scenario all = best;
    best =
        withOperations(
            all,
            DeltaDebugging.minimize(
                all.schedule().invocations(), subset -> fails.test(withOperations(all, subset))));
    for (int i = 0; i < best.schedule().invocations().size(); i++) {
      best = replaceWithRead(best, i, fails);
    }
    return renumberValues(best, fails);
  }

  private static Scenario simplifyFault(Scenario scenario, int index, Predicate<Scenario> fails) {
    Fault fault = scenario.schedule().scheduledFaults().get(index).fault();
    Predicate<Fault> stillFails = other -> fails.test(withFault(scenario, index, other));
    Fault simplest =
        fault.simpler(scenario.nodeIds()).stream()
            .takeWhile(other -> !other.equals(fault))
            .filter(stillFails)
            .findFirst()
            .orElse(fault);
    List<Fault> needed =
        DeltaDebugging.minimize(
            simplest.parts(), subset -> Fault.of(subset).filter(stillFails).isPresent());
    return withFault(scenario, index, Fault.of(needed).orElse(simplest));
  }

  private static Scenario withFault(Scenario scenario, int index, Fault fault) {
    List<ScheduledFault> faults = new ArrayList<>(scenario.schedule().scheduledFaults());
    ScheduledFault old = faults.get(index);
    faults.set(index, new ScheduledFault(old.fromNanos(), old.toNanos(), fault));
    return withFaults(scenario, faults);
  }

  private static Scenario replaceWithRead(Scenario scenario, int index, Predicate<Scenario> fails) {
    List<ScheduledOperation> invocations = new ArrayList<>(scenario.schedule().invocations());
    ScheduledOperation old = invocations.get(index);
    invocations.set(index, ScheduledOperation.read(old.atNanos(), old.node()));
    Scenario variant = withOperations(scenario, invocations);
    return old.broadcast().isPresent() && fails.test(variant) ? variant : scenario;
  }

  private static Scenario renumberValues(Scenario scenario, Predicate<Scenario> fails) {
    List<ScheduledOperation> invocations = scenario.schedule().invocations();
    TreeSet<Long> values = new TreeSet<>();
    invocations.forEach(operation -> operation.broadcast().ifPresent(values::add));
    List<ScheduledOperation> numbered = new ArrayList<>();
    for (ScheduledOperation operation : invocations) {
      Optional<Long> number =
          operation.broadcast().map(value -> (long) values.headSet(value).size());
      numbered.add(new ScheduledOperation(operation.atNanos(), operation.node(), number));
    }
    Scenario variant = withOperations(scenario, numbered);
    return variant.equals(scenario) || !fails.test(variant) ? scenario : variant;
  }

  private static Scenario withOperations(Scenario scenario, List<ScheduledOperation> operations) {
    Schedule schedule = Schedule.of(operations, scenario.schedule().scheduledFaults());
    return ScenarioBuilder.of(scenario).schedule(schedule).build();
  }

  private static Scenario withFaults(Scenario scenario, List<ScheduledFault> faults) {
    Schedule schedule = Schedule.of(scenario.schedule().invocations(), faults);
    return ScenarioBuilder.of(scenario).schedule(schedule).build();
  }
}
