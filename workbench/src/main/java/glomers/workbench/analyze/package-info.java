/**
 * Judges and explains a stored run. Start with {@link glomers.workbench.analyze.Analysis}, which
 * does the work of {@code glomers analyze}; {@code Analyzer} decides its verdict. {@link
 * glomers.workbench.analyze.Maelstrom} runs the real Maelstrom, and then analyzes its run.
 */
package glomers.workbench.analyze;
