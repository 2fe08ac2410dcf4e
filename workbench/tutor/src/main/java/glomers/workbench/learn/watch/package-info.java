/**
 * The main loop of {@code learn}, which watches the learner's files, runs the steps whenever one is
 * saved, and prints the results.
 */
package glomers.workbench.learn.watch;
