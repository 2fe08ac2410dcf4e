/**
 * Finds out which threads of a program collide. The package {@code races} finds state that they
 * share without a lock, and {@code interleaving} finds an order of calls that breaks the program.
 *
 * <p>{@link glomers.workbench.threads.HappensBefore} is the model of synchronisation for both. It
 * maintains vector clocks as the Djit+ race detector does: each thread and each lock has a clock. A
 * release publishes the thread's clock to the lock and advances the thread's time; an acquire joins
 * the lock's clock into the thread's. The two packages check the accesses for conflicts.
 */
package glomers.workbench.threads;
