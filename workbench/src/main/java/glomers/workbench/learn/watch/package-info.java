/** The loop of {@code learn}: it watches the files, tries the steps at each save, and prints. */
package glomers.workbench.learn.watch;
