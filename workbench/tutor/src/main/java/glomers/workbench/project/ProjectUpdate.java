package glomers.workbench.project;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import glomers.workbench.program.JavaProject;
import glomers.workbench.program.ProgramException;
import glomers.workbench.text.FileError;
import glomers.workbench.text.Printable;
import glomers.workbench.text.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Brings a project of any format up to date. It gets the running workbench's library, and the JVM
 * options for threads. Its script {@code node} and its test are replaced only if the learner has
 * not changed them.
 *
 * <p>Each file is replaced whole, and an update can be repeated. So the next update completes one
 * that was interrupted.
 */
public record ProjectUpdate(Path directory) {
  /** The current template of each file, followed by those of earlier formats. */
  private static final List<String> SCRIPTS =
      List.of(
          "node",
          "earlier/node-1.txt",
          "earlier/node-2.txt",
          "earlier/node-3.txt",
          "earlier/node-4.txt");

  private static final List<String> TESTS =
      List.of("Test.java", "earlier/Test-1.txt", "earlier/Test-2.txt");

  /**
   * Updates the project, and returns lines that tell the user what was done.
   *
   * @param workbook the workbook's root directory
   * @throws ProgramException if {@code new} did not make the directory, or it can't be written
   */
  public String run(Path workbook) throws ProgramException {
    JavaProject project = new JavaProject(directory);
    Path file = directory.resolve("pom.xml");
    Optional<Pom> found = Files.exists(file) ? Optional.of(Pom.of(project)) : Optional.empty();
    Pom pom =
        found
            .filter(it -> project.hasLibrary() || FirstPom.is(it.text()))
            .orElseThrow(() ->
                new ProgramException(
                    directory
                        + " can't be updated: expected a project made by `new`, with its pom.xml"));
    try {
      List<Path> tests = project.below("src/test/java");
      Library library = Library.of(workbook);
      library.write(directory);
      String text = FirstPom.is(pom.text()) ? FirstPom.withRepository(pom.text()) : pom.text();
      text = CopiedPom.withThreads(text);
      WholeFile.update(file, pom.encode(Library.withUrl(library.withVersion(text), directory)));
      String report = directory + ": updated the library to " + library.version() + "\n";
      Path script = directory.resolve("node");
      if (Files.exists(script)) {
        report += renew(script, SCRIPTS, "\n"); // a shell can't run a script with CRLF
      }
      for (Path test : tests) {
        String source = test.toString().endsWith(".java") && Files.exists(test) ? read(test) : "";
        if (source.contains("ProjectClimb")) {
          report += renew(test, TESTS, source.contains("\r\n") ? "\r\n" : "\n");
        }
      }
      return Printable.of(report + project.releaseAdvice().map("  %s.\n"::formatted).orElse(""));
    } catch (IOException e) {
      throw new ProgramException(
          directory
              + " can't be updated: "
              + FileError.text(e)
              + ". Correct that, and update it again");
    }
  }

  /** Rewrites a file that was made from an earlier template. Returns its line of the report. */
  private String renew(Path file, List<String> templates, String lineEnd) throws IOException {
    String old = read(file);
    String text = old.replace("\r\n", "\n");
    Optional<Map<String, String>> values =
        templates.stream().flatMap(it -> Template.named(it).valuesIn(text).stream()).findFirst();
    Path name = directory.relativize(file);
    if (values.isEmpty() && (lineEnd.equals("\r\n") || text.equals(old))) {
      String advice =
          text.contains("requireAllSteps(")
              ? "It does not compile, because requireAllSteps is gone. Copy a new project's test."
              : "A new project has our latest version.";
      return "  kept %s, which may contain your changes. %s\n".formatted(name, advice);
    }
    String renewed =
        values.map(Template.named(templates.getFirst())::fill).orElse(text).replace("\n", lineEnd);
    WholeFile.update(file, renewed.getBytes(ISO_8859_1));
    if (values.isEmpty()) {
      return "  kept your changes to " + name + ", but replaced its CRLF line ends with LF\n";
    }
    return renewed.equals(old) ? "" : "  replaced " + name + "\n";
  }

  /** Reads a file in any encoding, byte for byte. */
  private static String read(Path file) throws IOException {
    return Files.readString(file, ISO_8859_1);
  }
}
