/** The checks for nodes that send each other messages without end. */
package glomers.workbench.run.storm;
