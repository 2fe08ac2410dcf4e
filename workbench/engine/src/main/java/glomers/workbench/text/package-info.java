/** Reads and writes text files, makes external text safe to print, and formats output. */
package glomers.workbench.text;
