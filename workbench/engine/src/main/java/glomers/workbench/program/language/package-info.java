/** Describes each programming language's source files, build tools and error output. */
package glomers.workbench.program.language;
