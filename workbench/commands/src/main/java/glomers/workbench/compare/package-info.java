/**
 * The work of {@code glomers compare}. Start with {@link glomers.workbench.compare.Comparison}.
 * {@code ProgramSelection} chooses the programs, {@code ComparisonRuns} and {@code Sweeps} fill a
 * {@code Grid} with their runs, and {@code ExitStatus} judges it. {@code Overview}, {@link
 * glomers.workbench.compare.ComparisonTable} and {@code ComparisonPage} show the results.
 */
package glomers.workbench.compare;
