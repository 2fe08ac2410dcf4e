package glomers.workbench.run;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The memory ran out during the simulation of a seed. */
public final class SeedOutOfMemoryError extends OutOfMemoryError {
  private static final long serialVersionUID = 1L;

  private final long seed;

  SeedOutOfMemoryError(long seed) {
    super("the heap is full");
    this.seed = seed;
  }

  /** Returns the seed, if an exception is such an error, or was caused by one. */
  public static Optional<Long> seedOf(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .filter(SeedOutOfMemoryError.class::isInstance)
        .map(it -> ((SeedOutOfMemoryError) it).seed)
        .findFirst();
  }
}
