/**
 * The command line: turns arguments into plain values, and calls the packages that do the work.
 * Start with {@link glomers.workbench.cli.Glomers}, which lists the commands.
 */
package glomers.workbench.cli;
