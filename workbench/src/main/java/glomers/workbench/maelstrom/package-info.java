/** Converts a store of the real Maelstrom to the records that the workbench has of its own runs. */
package glomers.workbench.maelstrom;
