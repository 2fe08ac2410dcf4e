/**
 * What the commands share: naming and loading a program, running and storing a test, sweeps, and
 * the terminal. Start with {@link glomers.workbench.console.ProgramWord}, which turns an argument
 * into a program, and {@link glomers.workbench.console.ProcessTest}, which does the work of {@code
 * glomers test}. {@link glomers.workbench.console.Output} says where results go.
 */
package glomers.workbench.console;
