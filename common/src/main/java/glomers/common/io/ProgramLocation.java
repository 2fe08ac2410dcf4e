package glomers.common.io;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the line of a program's own code that a thread is running or waiting in. */
final class ProgramLocation {
  private static final String LIBRARIES =
      "(javax?|jdk|sun|com\\.sun|tools\\.jackson|com\\.fasterxml|glomers\\.common)\\..*";

  private ProgramLocation() {}

  /**
   * Returns the location of one of the threads, such as {@code BroadcastNode.java:42}; empty if
   * none is in the program's code. A thread that is blocked on a monitor is the last choice,
   * because the monitor's owner is the one that holds things up.
   */
  static Optional<String> ofAny(List<Thread> threads) {
    Stream<Thread> unblocked = threads.stream().filter(it -> it.getState() != Thread.State.BLOCKED);
    return Stream.concat(unblocked, threads.stream())
        .flatMap(thread -> Stream.of(thread.getStackTrace()))
        .filter(frame -> frame.getLineNumber() > 0 && !frame.getClassName().matches(LIBRARIES))
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
        .findFirst();
  }
}
