/** Checks that executables in any language can start, finds their sources, and builds them. */
package glomers.workbench.program.executable;
