package glomers.workbench.values;

import static glomers.workbench.values.TransmissionText.seconds;

import glomers.workbench.cluster.LoggedException;

/** Makes the sentence about an exception that a program threw. */
public final class ThrownText {
  private ThrownText() {}

  public static String of(LoggedException thrown) {
    long time = thrown.time().orElse(0);
    String when = time < 0 ? "During start-up, " : "At " + seconds(time) + ", ";
    return (thrown.time().isPresent() ? when : "") + thrown.words() + ".";
  }
}
