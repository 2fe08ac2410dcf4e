package glomers.workbench.learn;

import glomers.workbench.learn.steps.Subject;
import glomers.workbench.text.Printable;
import java.util.List;

/** What a save led to: a program that can climb, or none. Immutable. */
public sealed interface Attempt {
  /** The program can climb. */
  record Ready(Subject subject) implements Attempt {}

  /**
   * The program can't climb, because it does not compile, for example.
   *
   * @param status {@link Status#DOES_NOT_COMPILE} or {@link Status#REFUSED}
   * @param lines why not, for people
   * @param needsProcesses whether only a simulation refuses the program
   */
  record Broken(Status status, List<String> lines, boolean needsProcesses) implements Attempt {
    public Broken(Status status, List<String> lines) {
      this(status, lines, false);
    }

    public Broken {
      lines = lines.stream().map(Printable::of).toList();
    }
  }
}
