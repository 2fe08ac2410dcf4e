/** Queries the operating system about processes and processors. */
package glomers.workbench.machine;
