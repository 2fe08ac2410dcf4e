/** What the operating system tells about processes and processors. */
package glomers.workbench.machine;
