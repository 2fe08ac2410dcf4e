package glomers.workbench.console;

import glomers.workbench.program.RefusedSourceException;

/** Refuses to simulate a program, and suggests a command that runs it as processes. */
public final class NotSimulatedException extends UserException {
  private static final long serialVersionUID = 1L;

  private final transient NamedProgram program;
  private final RefusedSourceException refused;

  NotSimulatedException(NamedProgram program, RefusedSourceException refused) {
    super(program.refusal(refused.getMessage()).getMessage(), BAD_ARGUMENTS);
    this.program = program;
    this.refused = refused;
  }

  /** Returns the same refusal, but suggests another command. */
  public UserException withCommand(String command) {
    return program.refusal(refused.suggesting(command));
  }
}
