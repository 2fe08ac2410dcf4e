package glomers.workbench.learn;

import java.util.Locale;

/** The overall result of running the steps, as reported in machine-readable output. */
public enum Status {
  /** All steps pass. */
  PASSED,
  /** A step fails. */
  FAILED,
  DOES_NOT_COMPILE,
  /** The workbench can't run the program, or the directory contains no program. */
  REFUSED,
  /** The program exhausted the workbench's heap. */
  OUT_OF_MEMORY,
  /** The machine was too busy to tell whether a step fails. */
  TOO_BUSY;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
