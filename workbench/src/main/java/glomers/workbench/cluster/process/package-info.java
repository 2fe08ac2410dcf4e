/** Nodes that run as processes: their pipes, their logs, and their signals. */
package glomers.workbench.cluster.process;
