/**
 * Searches for an interleaving of two or three concurrent calls that makes a program fail.
 *
 * <p>The search is a form of iterative context bounding, as in CHESS (Musuvathi and Qadeer, PLDI
 * 2007): it reruns the calls with no preemptions, then with one, then with two. It is not
 * exhaustive: the number of runs is limited, and when a thread blocks or ends, only one successor
 * is tried. Reading a non-volatile field's old value also counts as a preemption.
 *
 * <p>{@code Interleavings} is the entry point; start reading at {@code InterleavingSearch}. For
 * each set of {@code ConcurrentCalls}, a {@code Scheduler} runs the rewritten program on real
 * threads, one at a time, following a {@code ThreadSchedule}. Accesses to shared state become
 * {@code SchedulingPoint}s, from which {@code Conflicts} derives the next schedules. {@code
 * InterleavingJudge} checks each run, unless the search adds a {@code SearchFault}, and {@code
 * InterleavingTable} formats a failing run for the user.
 */
package glomers.workbench.threads.interleaving;
