package glomers.workbench.values;

import static glomers.workbench.values.TransmissionText.seconds;

import glomers.workbench.cluster.LoggedException;
import glomers.workbench.finding.Located;

/** Makes the sentence about an exception that a program threw. */
public final class ThrownText {
  private ThrownText() {}

  /** Returns the sentence without its full stop. */
  public static Located of(LoggedException thrown) {
    long time = thrown.time().orElse(0);
    String when = time < 0 ? "During start-up, " : "At " + seconds(time) + ", ";
    return Located.of(thrown.time().isPresent() ? when : "", thrown.words());
  }
}
