/** Runs nodes as processes, and manages their pipes, logs and signals. */
package glomers.workbench.cluster.process;
