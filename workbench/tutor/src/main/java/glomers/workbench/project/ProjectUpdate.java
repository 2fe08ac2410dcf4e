package glomers.workbench.project;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import glomers.workbench.program.JavaProject;
import glomers.workbench.program.ProgramException;
import glomers.workbench.text.FileError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Brings a project of any format up to date. It gets the running workbench's library. Its script
 * {@code node} and its test are replaced only if the learner has not changed them.
 */
public record ProjectUpdate(Path directory) {
  /** The current template of each file, followed by those of earlier formats. */
  private static final List<String> SCRIPTS =
      List.of("node", "earlier/node-1.txt", "earlier/node-2.txt", "earlier/node-3.txt");

  private static final List<String> TESTS = List.of("Test.java", "earlier/Test-1.txt");

  /**
   * Updates the project, and returns lines that tell the user what was done.
   *
   * @param workbook the workbook's root directory
   * @throws ProgramException if {@code new} did not make the directory, or it can't be written
   */
  public String run(Path workbook) throws ProgramException {
    JavaProject project = new JavaProject(directory);
    Path file = directory.resolve("pom.xml");
    try {
      String pom = Files.isRegularFile(file) ? Files.readString(file) : "";
      if (!project.hasLibrary() && !FirstPom.is(pom)) {
        throw new ProgramException(
            directory + " can't be updated: expected a project made by `new`, with its pom.xml");
      }
      List<Path> tests = project.below("src/test/java");
      Library library = Library.of(workbook);
      library.write(directory);
      Files.writeString(
          file, library.withVersion(FirstPom.is(pom) ? FirstPom.withRepository(pom) : pom));
      String report = directory + ": updated the library to " + library.version() + "\n";
      report += renew(directory.resolve("node"), SCRIPTS);
      for (Path test : tests) {
        if (test.toString().endsWith(".java") && read(test).contains("ProjectClimb")) {
          report += renew(test, TESTS);
        }
      }
      return report;
    } catch (IOException e) {
      throw new ProgramException(directory + " can't be updated: " + FileError.text(e));
    }
  }

  /** Rewrites a file that was made from an earlier template. Returns its line of the report. */
  private String renew(Path file, List<String> templates) throws IOException {
    String text = read(file);
    Template current = Template.named(templates.getFirst());
    if (text.isEmpty() || current.valuesIn(text).isPresent()) {
      return "";
    }
    Optional<Map<String, String>> values =
        templates.stream().flatMap(it -> Template.named(it).valuesIn(text).stream()).findFirst();
    if (values.isEmpty()) {
      String advice =
          text.contains("requireAllSteps(")
              ? "It does not compile, because requireAllSteps is gone. Copy a new project's test."
              : "A new project has our latest version.";
      return "  kept %s, which may contain your changes. %s\n"
          .formatted(directory.relativize(file), advice);
    }
    Files.writeString(file, current.fill(values.get()), ISO_8859_1);
    return "  replaced " + directory.relativize(file) + "\n";
  }

  /**
   * Reads a file in any encoding, byte for byte, except for the line ends that Git may change. A
   * missing file is empty.
   */
  private static String read(Path file) throws IOException {
    return Files.exists(file) ? Files.readString(file, ISO_8859_1).replace("\r\n", "\n") : "";
  }
}
