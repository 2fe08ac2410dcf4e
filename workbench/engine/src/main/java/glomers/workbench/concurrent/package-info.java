/**
 * Runs a simulated program's threads, waits, clocks and random numbers in virtual time.
 *
 * <p>Start at {@link glomers.workbench.concurrent.NodeThreads}. Each of a node's threads is a
 * virtual thread that runs only when the simulation lets it, and then until it waits. So the JDK's
 * queues, latches, locks and futures work as they are, as long as a wait has no timeout.
 *
 * <p>Everything else is replaced when the program is loaded, or refused. {@code JdkTable} says
 * which, {@code Replacements} finds the replacement for a call, and {@code ConcurrentCode} rewrites
 * the program. The classes named {@code …Calls} hold the methods that it then calls, and those
 * named {@code Program…} stand in for classes of the JDK.
 */
package glomers.workbench.concurrent;
