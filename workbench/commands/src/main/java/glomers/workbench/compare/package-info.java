/**
 * The work of {@code glomers compare}. Start with {@link glomers.workbench.compare.Comparison}.
 * {@code ProgramSelection} chooses the programs, {@code ComparisonRuns} or {@code SweepComparison}
 * runs them, and {@code ExitStatus} decides the verdict. {@code Overview}, {@link
 * glomers.workbench.compare.ComparisonTable} and {@link glomers.workbench.compare.ComparisonPage}
 * show the results.
 */
package glomers.workbench.compare;
