/**
 * A program in any language: an executable file, and perhaps a command that builds it. {@code
 * ProgramFile} checks that the file can start, {@code BuildCommand} builds it, and {@code
 * ProgramCode} lists the source that is certainly its own.
 */
package glomers.workbench.program.executable;
