/**
 * What the commands share: naming and loading a program, running and storing a test, sweeps, and
 * the terminal. Start with {@link glomers.workbench.runner.ProgramWord}, which turns an argument
 * into a program, and {@link glomers.workbench.runner.ProcessTest}, which does the work of {@code
 * glomers test}. {@link glomers.workbench.runner.Output} says where results go.
 */
package glomers.workbench.runner;
