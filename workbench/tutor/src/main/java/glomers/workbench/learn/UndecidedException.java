package glomers.workbench.learn;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Ends a step without a verdict, because the program does what a simulation can't imitate. */
final class UndecidedException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  UndecidedException(String message) {
    super(message);
  }

  /** Returns the message of such an exception among the causes of {@code thrown}. */
  static Optional<String> in(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .filter(UndecidedException.class::isInstance)
        .map(Throwable::getMessage)
        .findFirst();
  }
}
