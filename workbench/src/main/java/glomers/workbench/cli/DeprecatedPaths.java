package glomers.workbench.cli;

import glomers.workbench.program.JavaProject;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.ProgramException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Deprecated paths of the exercises' solutions, which users may have in their scripts. */
final class DeprecatedPaths {
  /** The directory that each one stands for, both relative to the workbook. */
  private static final Map<String, String> ALIASES =
      Map.of(
          "docs/src/test/java/glomers/exercises",
          OurProgram.EXERCISES,
          "docs/src/test/resources/exercises",
          "docs/exercises/python");

  private DeprecatedPaths() {}

  /** The solution that a deprecated path stands for; any other path as it is. */
  static Path resolve(Path path) {
    String absolute = path.toAbsolutePath().normalize().toString();
    for (Map.Entry<String, String> alias : ALIASES.entrySet()) {
      String solution = absolute.replace("/" + alias.getKey() + "/", "/" + alias.getValue() + "/");
      if (!solution.equals(absolute) && Files.exists(Path.of(solution)) && !hasProgram(path)) {
        return Path.of(solution);
      }
    }
    return path;
  }

  /** The directory alone says nothing: Git leaves it behind if it contains a {@code target}. */
  private static boolean hasProgram(Path path) {
    try {
      return Files.isRegularFile(path) || !new JavaProject(path).files().isEmpty();
    } catch (ProgramException e) {
      return false;
    }
  }
}
