/** Detects message storms, in which nodes send each other messages endlessly. */
package glomers.workbench.run.storm;
