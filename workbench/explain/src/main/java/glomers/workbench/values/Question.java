package glomers.workbench.values;

/**
 * A value to be explained.
 *
 * @param before the deadline: the invocation time of the read that should have contained the value;
 *     {@link #END} if it was missing from the final reads. Later messages do not count as attempts
 * @param isLate whether the value would reach every node if the last reads were postponed
 */
record Question(long value, long before, boolean isLate) {
  static final long END = Long.MAX_VALUE;

  /** The end of a sentence about the time before the deadline; empty if nothing follows it. */
  String byThen() {
    if (isLate) {
      return " before the final reads";
    }
    return before == END ? "" : " before " + TransmissionText.seconds(before);
  }

  /** The end of a sentence about the time from an earlier moment to the deadline. */
  String since(long nanos) {
    String begin = TransmissionText.seconds(nanos);
    String end = isLate ? "the final reads" : TransmissionText.seconds(before);
    return before == END ? " after " + begin : " between " + begin + " and " + end;
  }
}
