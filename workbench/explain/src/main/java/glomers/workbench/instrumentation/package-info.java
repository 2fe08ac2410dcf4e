/**
 * Rewrites a program so that it reports its accesses to fields, arrays, locks and JDK objects, and
 * tracks the happens-before order of those accesses.
 *
 * <p>Start at {@link glomers.workbench.instrumentation.Rewriter}, which numbers each access as a
 * {@code Site} and inserts calls to {@code Probe}. The probe forwards them to the current thread's
 * {@code Observer}, which the packages {@code races}, {@code interleaving} and {@code trace}
 * implement. The JDK itself is not rewritten: {@code MethodEffects} infers what a library method
 * does, mainly from its name, {@code ThreadSafety} classifies the receiver, and {@code Views} finds
 * the object that backs a view. {@code LibraryCall} combines the three for one call.
 *
 * <p>{@code HappensBefore} is the model of synchronisation for both {@code races} and {@code
 * interleaving}. It maintains vector clocks as the Djit+ race detector does: each thread and each
 * lock has a clock. A release publishes the thread's clock to the lock and advances the thread's
 * time; an acquire joins the lock's clock into the thread's. Checking the accesses for conflicts is
 * left to the observers.
 */
package glomers.workbench.instrumentation;
