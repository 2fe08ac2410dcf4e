package glomers.workbench.runner;

import glomers.workbench.program.JavaProject;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.ProgramException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Supports deprecated paths to the exercise solutions, since users' scripts may rely on them. */
public final class DeprecatedPaths {
  /** Maps each deprecated directory to its replacement. Both are relative to the workbook. */
  private static final Map<String, String> ALIASES =
      Map.of(
          "docs/src/test/java/glomers/exercises",
          OurProgram.EXERCISES,
          "docs/src/test/resources/exercises",
          "docs/exercises/python");

  private DeprecatedPaths() {}

  /** Returns the new path of a program that has moved. Returns any other path unchanged. */
  public static Path resolve(Path path) {
    String absolute = path.toAbsolutePath().normalize().toString();
    for (Map.Entry<String, String> alias : ALIASES.entrySet()) {
      String solution = absolute.replace("/" + alias.getKey() + "/", "/" + alias.getValue() + "/");
      if (!solution.equals(absolute) && Files.exists(Path.of(solution)) && !hasProgram(path)) {
        return Path.of(solution);
      }
    }
    return path;
  }

  /**
   * Whether the path is a file, or a directory with Java source. An old directory may exist without
   * any source, because Git leaves build output behind when files move.
   */
  private static boolean hasProgram(Path path) {
    try {
      return Files.isRegularFile(path) || !new JavaProject(path).files().isEmpty();
    } catch (ProgramException e) {
      return false;
    }
  }
}
