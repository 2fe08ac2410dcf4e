/**
 * Reads a stored history, in the workbench's format or in Maelstrom's. Start at {@link
 * glomers.workbench.analyze.history.HistoryReader}.
 */
package glomers.workbench.analyze.history;
