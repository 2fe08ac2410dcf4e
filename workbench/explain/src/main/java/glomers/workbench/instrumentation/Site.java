package glomers.workbench.instrumentation;

import glomers.workbench.finding.SourceLocation;

/**
 * An instrumented access or call in the program, with its source location. Immutable.
 *
 * @param method the name of the enclosing method; for a lambda, the method that contains it
 * @param isInConstructor whether that method is a constructor
 * @param call the effects of the called method, or {@link MethodEffects#NONE} if this is not a call
 * @param field the accessed field, or null if this is not a field access
 */
public record Site(
    SourceLocation location,
    String method,
    boolean isInConstructor,
    AccessKind access,
    MethodEffects call,
    Field field) {}
