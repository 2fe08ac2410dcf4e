package glomers.workbench.threads.interleaving;

import glomers.workbench.finding.SourceLocation;

/**
 * A record that a thread performed one access or call. It holds the details that an {@link
 * InterleavingTable} shows beside the source line. Not thread-safe.
 */
final class ExecutedLine {
  /** Indicates that a line has no scheduling point, as when it only sends a message. */
  static final int NO_POINT = -1;

  final int thread;
  final int site;
  final int point;
  String value = ""; // the value that was read or returned; empty if not recorded
  boolean isOldValue; // whether the read missed the latest write to the field
  boolean waitsForLock;
  // If the read was stale, the non-volatile field through which the thread reached the object.
  String publishingField = "";
  // If this line modifies an object that another thread replaced, the field that held the object.
  String replacedField = "";
  ExecutedLine replacedBy; // the line that reassigned replacedField, or null
  SourceLocation caller = SourceLocation.NONE; // the line that called this line's method

  ExecutedLine(int thread, int site, int point) {
    this.thread = thread;
    this.site = site;
    this.point = point;
  }
}
