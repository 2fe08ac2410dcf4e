/**
 * Reports what is known about a node's process that is silent, has died, or has logged an error. No
 * simulation or checker depends on it. Start at {@code DiagnosedCluster}.
 *
 * <p>{@code PostMortem} runs two experiments on a silent process: it requests a {@code ThreadDump},
 * and it closes the process's STDIN. {@code Cause} puts the resulting {@code Observation} into
 * words.
 *
 * <p>{@code Stderr} quotes a log, and {@code LastWords} introduces the quotation. Only {@code
 * ThreadDump}, {@code RaceReport}, {@code DeadThreads} and {@code LibraryLog} look inside a log.
 */
package glomers.workbench.diagnosis;
