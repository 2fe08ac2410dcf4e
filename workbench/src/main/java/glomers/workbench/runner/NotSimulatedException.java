package glomers.workbench.runner;

import glomers.workbench.program.RepeatCommand;

/** Refuses to simulate a program, and suggests a command that runs it as processes. */
public final class NotSimulatedException extends UserException {
  private static final long serialVersionUID = 1L;

  NotSimulatedException(String message) {
    super(message, BAD_ARGUMENTS);
  }

  /** Returns the same refusal, but suggests another command. */
  public NotSimulatedException withCommand(String command) {
    String reason = getMessage().substring(0, getMessage().lastIndexOf(RepeatCommand.REAL_ADVICE));
    return new NotSimulatedException(reason + RepeatCommand.REAL_ADVICE + command);
  }
}
