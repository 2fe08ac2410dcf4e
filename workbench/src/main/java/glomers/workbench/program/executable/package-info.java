/** Executables in any language: whether they can start, their source files, and their builds. */
package glomers.workbench.program.executable;
