/** What the workbench knows of each programming language. */
package glomers.workbench.program.language;
