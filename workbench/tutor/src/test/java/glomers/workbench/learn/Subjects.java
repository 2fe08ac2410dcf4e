package glomers.workbench.learn;

import glomers.common.node.NodeProgram;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Timeouts;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** Programs of the tests, as if they came from a learner's project. */
public final class Subjects {
  private Subjects() {}

  public static Subject simulated(String name, Supplier<NodeProgram> program, String... args) {
    JavaProject project = new JavaProject(Path.of(name));
    return new ProgramSubject(
        SystemUnderTest.simulated(project, program, List.of(args)),
        Path.of(name),
        Timeouts.MAELSTROM,
        List.of());
  }
}
