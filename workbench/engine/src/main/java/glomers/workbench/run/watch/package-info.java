/** Observes each message of a run, and reports findings about replies and envelopes. */
package glomers.workbench.run.watch;
