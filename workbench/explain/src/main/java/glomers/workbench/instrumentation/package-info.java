/**
 * Rewrites a program so that it reports its accesses to fields, arrays, locks and JDK objects.
 *
 * <p>Start at {@link glomers.workbench.instrumentation.Rewriter}, which numbers each access as a
 * {@code Site} and inserts calls to {@code Probe}. The probe forwards them to the current thread's
 * {@code Observer}, which the packages {@code threads} and {@code trace} implement. The JDK itself
 * is not rewritten: {@code MethodEffects} infers what a library method does, mainly from its name,
 * {@code ThreadSafety} classifies the receiver, and {@code Views} finds the object that backs a
 * view. {@code LibraryCall} combines the three for one call.
 */
package glomers.workbench.instrumentation;
