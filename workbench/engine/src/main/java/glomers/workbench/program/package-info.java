/**
 * The program under test: a part of this workbook, an executable file, or a Java program from its
 * source; how to compile, start and name it, and the commands that run it again.
 */
package glomers.workbench.program;
