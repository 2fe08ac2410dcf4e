/**
 * Converts the files that Maelstrom stores for a run into the records that the workbench uses for
 * its own runs.
 */
package glomers.workbench.analyze.maelstrom;
