/**
 * Shows what a program's own code did in a failing run, and marks the decisive line. {@link
 * glomers.workbench.trace.Tracer} replays the run with a rewritten copy of the program: once to
 * record it, and then with one line skipped or one condition reversed, until a replay loses
 * nothing.
 */
package glomers.workbench.trace;
