/**
 * Finds a program's data races in one simulated run, by happens-before race detection with vector
 * clocks. Two accesses to the same state race if at least one is a write and neither happens before
 * the other. This is not a lockset analysis: the sets of held locks only help to explain a race.
 *
 * <p>Start reading at {@code Races}, the entry point. {@code RecordedRun} runs the rewritten
 * program on one real thread, and assigns each task to a {@code LogicalThread} with its own vector
 * clock. {@code AccessRecorder} observes the program: it reports synchronisation to {@code
 * HappensBefore}, which updates the clocks, and accesses to {@code AccessedState}, which works out
 * the field, element or key accessed. {@code RaceCandidates} compares each access with the other
 * threads' last read and write, ignores harmless patterns, and keeps one race per field. Races in
 * code that the run never executes are not found.
 */
package glomers.workbench.threads.races;
