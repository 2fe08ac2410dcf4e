/**
 * Guesses why a process is silent or has died, from what the system tells, from its STDERR and from
 * its source. No simulation and no checker depends on it.
 */
package glomers.workbench.diagnosis;
