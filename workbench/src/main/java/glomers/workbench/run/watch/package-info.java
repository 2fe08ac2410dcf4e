/** The checks that see each message of a run, and add findings about replies and envelopes. */
package glomers.workbench.run.watch;
