package glomers.workbench.program;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Optional;

/** Lists the problems of Java source that does not compile, or can't be simulated. */
public final class RefusedSourceException extends ProgramException {
  private static final long serialVersionUID = 1L;
  private static final int MAX_PROBLEMS = 20;
  private static final int MAX_BRIEF_PROBLEMS = 5;

  private final String reason;
  private final String brief;
  private final boolean compiles;

  /** {@code realCommand} runs the program as processes; it is empty if the source has errors. */
  RefusedSourceException(String title, List<SourceProblem> problems, Optional<String> realCommand) {
    super(title + list(problems, MAX_PROBLEMS) + advice(realCommand));
    reason = title + list(problems, MAX_PROBLEMS);
    brief = title + list(problems, MAX_BRIEF_PROBLEMS).replace("\n", "\n  ") + advice(realCommand);
    compiles = realCommand.isPresent();
  }

  /** Returns the message, with the advice to run another command. */
  public String suggesting(String realCommand) {
    return reason + advice(Optional.of(realCommand));
  }

  /** Whether the source compiles, so that only a simulation refuses it. */
  public boolean compiles() {
    return compiles;
  }

  /** Returns the message's lines with fewer problems, indented, to fit on one screen. */
  public List<String> briefLines() {
    return brief.lines().toList();
  }

  private static String advice(Optional<String> realCommand) {
    return realCommand.map("\nUse real processes instead: "::concat).orElse("");
  }

  private static String list(List<SourceProblem> problems, int max) {
    String more = problems.size() > max ? "\nand " + (problems.size() - max) + " more" : "";
    return problems.stream().limit(max).map(it -> "\n" + it.text()).collect(joining()) + more;
  }
}
