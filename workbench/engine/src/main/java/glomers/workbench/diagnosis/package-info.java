/**
 * Guesses why a node's process is silent or has died. No simulation or checker depends on it.
 *
 * <p>For a silent process, start reading at {@code PostMortem}. It samples the process, closes the
 * process's STDIN, and requests a {@code ThreadDump} where possible. {@code HeldBack} reports
 * replies that appear only after STDIN is closed. {@code Buffering} checks the source for a missing
 * flush. The evidence forms an {@code Observation}, from which {@code Cause.of} picks the likely
 * cause. A {@code Silence} holds the result.
 *
 * <p>For a dead process, start at {@code LastWords}, which quotes the end of the log. {@code
 * ShortLog} condenses that log. {@code LastError} finds the final error in a log from Maelstrom.
 *
 * <p>In both cases, {@code Stderr} finds the errors, stack traces and race reports in a log. The
 * patterns for each programming language are defined in {@code program.language}.
 */
package glomers.workbench.diagnosis;
