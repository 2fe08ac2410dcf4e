package glomers.workbench.explain;

import static glomers.workbench.explain.TransmissionText.seconds;

import glomers.workbench.cluster.LoggedException;

/** Makes the sentence about an exception that a program threw. */
public final class ThrownText {
  private ThrownText() {}

  public static String of(LoggedException thrown) {
    String when =
        thrown.time().isPresent() ? "At " + seconds(thrown.time().getAsLong()) + ", " : "";
    return when + thrown.words() + ".";
  }
}
