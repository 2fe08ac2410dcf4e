/**
 * Runs a program's code in this process, and protects the process from the program's endless loops,
 * errors, real threads and console output. It is not a sandbox for malicious code.
 *
 * <p>Start at {@link glomers.workbench.guard.ProgramGuard}, which makes each call into the program.
 * Its {@code CallWatchdog} runs the simulation on a separate thread, and abandons that thread if
 * the program stalls. Java can't stop a thread, so the thread must end itself. It does so when it
 * next calls its {@code GuardedEnvironment}, or one of the {@code ProgramHooks} that {@code
 * EndableLoops} has inserted.
 *
 * <p>Other classes make simulated nodes behave like separate, reproducible processes. {@code
 * StandardStreams} and {@code LoggingLines} route output to the running node. {@code Orders} makes
 * identity hash codes reproducible, as well as the iteration order of immutable sets and maps.
 */
package glomers.workbench.guard;
