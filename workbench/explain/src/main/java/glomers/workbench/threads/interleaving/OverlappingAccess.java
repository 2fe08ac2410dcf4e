package glomers.workbench.threads.interleaving;

import glomers.workbench.finding.FindingKind;

/**
 * Simultaneous, conflicting accesses by two threads to a non-thread-safe collection. Immutable.
 *
 * @param type the simple name of the collection's class
 * @param linesExecuted the number of lines that the run had recorded before the overlap
 * @param waitingThread the number of the thread that was preempted just before its access
 * @param waitingSite the site of the preempted thread's access
 * @param runningThread the number of the thread that accessed the collection in the meantime
 * @param runningSite the site of the running thread's access
 */
record OverlappingAccess(
    String type,
    int linesExecuted,
    int waitingThread,
    int waitingSite,
    int runningThread,
    int runningSite) {

  InterleavingFailure failure() {
    return new InterleavingFailure(
        FindingKind.RACE, "two threads use one " + type + " at the same time");
  }
}
