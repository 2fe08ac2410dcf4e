/**
 * Judges and explains a stored run. Start with {@link glomers.workbench.analyze.Analysis}, which
 * does the work of {@code glomers analyze}; {@code Analyzer} decides its verdict. {@link
 * glomers.workbench.analyze.Maelstrom} runs the real Maelstrom, and then analyzes its run.
 *
 * <p>Maelstrom's log names at most one crashed node, and none after Ctrl-C. So if a node stopped
 * replying and its own log ends with an error, the analysis quotes that error. If the run has no
 * history, every node's log is checked. A quoted error does not change the verdict, because the
 * program may have handled it.
 */
package glomers.workbench.analyze;
