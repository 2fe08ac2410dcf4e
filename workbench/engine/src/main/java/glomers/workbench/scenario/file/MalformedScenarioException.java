package glomers.workbench.scenario.file;

import glomers.workbench.text.Printable;

/**
 * A file is not a scenario. The message names the file, the place in it, and what is expected
 * there.
 */
public final class MalformedScenarioException extends Exception {
  private static final long serialVersionUID = 1L;

  /** How much of a message is shown, in characters. It quotes the file, which may hold anything. */
  private static final int MAX_MESSAGE = 1000;

  MalformedScenarioException(String message) {
    super(Printable.text(message, MAX_MESSAGE));
  }
}
