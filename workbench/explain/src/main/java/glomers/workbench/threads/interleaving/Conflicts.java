package glomers.workbench.threads.interleaving;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the scheduling points at which the order of threads can matter. Two accesses conflict if
 * different threads access the same state and at least one of them writes it.
 */
final class Conflicts {
  private Conflicts() {}

  /**
   * Returns the schedules to try next. Each one adds a preemption to the given run's schedule, or
   * replaces the last preemption. A replacement is worth trying because the run may have revealed
   * conflicts at earlier points.
   */
  static List<ThreadSchedule> nextSchedules(ScheduledRun run) {
    ThreadSchedule schedule = run.schedule();
    List<ThreadSchedule> next = new ArrayList<>();
    // Maps each object to the later points that access it. The loop fills it by going backwards.
    IdentityHashMap<Object, List<SchedulingPoint>> laterPoints = new IdentityHashMap<>();
    for (int i = run.points().size() - 1; i >= schedule.withoutLast().firstFreePoint(); i--) {
      SchedulingPoint point = run.points().get(i);
      ThreadSchedule prefix = i >= schedule.firstFreePoint() ? schedule : schedule.withoutLast();
      for (int thread = run.names().size() - 1; thread >= 0; thread--) {
        if ((point.runnableOthers() & 1 << thread) != 0
            && isWorthPreempting(run.points(), i, thread, laterPoints)) {
          next.add(prefix.with(new ThreadSchedule.Preemption(i, thread)));
        }
      }
      if (point.hasOldValue()) {
        next.add(
            prefix.with(new ThreadSchedule.Preemption(i, ThreadSchedule.Preemption.OLD_VALUE)));
      }
      for (PendingAccess access : point.accesses()) {
        laterPoints.computeIfAbsent(access.state(), any -> new ArrayList<>()).add(point);
      }
    }
    Collections.reverse(next); // the loop ran backwards, so restore chronological order
    return next;
  }

  /**
   * Whether switching to the given thread at the given point could change the outcome. This is the
   * case if one of that thread's remaining accesses conflicts with the point.
   */
  private static boolean isWorthPreempting(
      List<SchedulingPoint> points,
      int index,
      int thread,
      IdentityHashMap<Object, List<SchedulingPoint>> laterPoints) {
    SchedulingPoint point = points.get(index);
    // The thread may be paused just before an access, so its previous point also counts.
    int last = index - 1;
    while (last >= 0 && points.get(last).thread() != thread) {
      last--;
    }
    return (last >= 0 && point.conflictsWith(points.get(last)))
        || point.accesses().stream()
            .flatMap(access -> laterPoints.getOrDefault(access.state(), List.of()).stream())
            .anyMatch(other -> other.thread() == thread && point.conflictsWith(other));
  }

  /** Returns, for each point, whether it conflicts with an access by another thread. */
  static boolean[] conflictingPoints(List<SchedulingPoint> points) {
    // Each int[] holds two bit masks: the threads that read the state, and those that write it.
    IdentityHashMap<Object, Map<String, int[]>> masksByState = new IdentityHashMap<>();
    for (SchedulingPoint point : points) {
      for (PendingAccess access : point.accesses()) {
        threadMasks(masksByState, access)[access.writes() ? 1 : 0] |= 1 << point.thread();
      }
    }
    boolean[] found = new boolean[points.size()];
    for (int i = 0; i < found.length; i++) {
      int others = ~(1 << points.get(i).thread());
      for (PendingAccess access : points.get(i).accesses()) {
        int[] masks = threadMasks(masksByState, access);
        found[i] |= (masks[1] & others) != 0 || (access.writes() && (masks[0] & others) != 0);
      }
    }
    return found;
  }

  private static int[] threadMasks(
      Map<Object, Map<String, int[]>> masksByState, PendingAccess access) {
    return masksByState
        .computeIfAbsent(access.state(), any -> new HashMap<>())
        .computeIfAbsent(access.part(), any -> new int[2]);
  }
}
