package glomers.workbench.threads.interleaving;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The result of running a set of calls under one schedule. Immutable.
 *
 * @param names the names of the calls, indexed by thread number
 * @param timers the number of timers still pending at the end of the run; in a prolonged run, the
 *     number that keep repeating
 */
record ScheduledRun(
    ThreadSchedule schedule,
    List<String> names,
    List<SchedulingPoint> points,
    List<ExecutedLine> lines,
    Set<InterleavingFailure> failures,
    Optional<OverlappingAccess> overlap,
    int timers) {}
