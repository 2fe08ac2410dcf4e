package glomers.workbench.program;

import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.text.FileError;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How a program from its source runs as a process. */
public final class ProgramProcess {
  /** The executable of the running JDK. */
  public static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  /** The options of the JVM, as in a project's script {@code node}. STDOUT is for messages. */
  private static final List<String> OPTIONS =
      List.of(
          "-Xlog:disable",
          "-Xlog:all=error:stderr",
          "-XX:+DisplayVMOutputToStderr",
          "-XX:+UseSerialGC",
          "-Xms32m",
          "-Xmn4m",
          "-XX:TieredStopAtLevel=1",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:ArchiveRelocationMode=0",
          "-XX:-UsePerfData");

  /** Matches the lines in which a script from {@code new} names its class and that class's file. */
  private static final Pattern SCRIPT_CLASS =
      Pattern.compile("(?m)^class='?([^\\s'\"$]+)'?\n\\w+=\\$here/target/classes/");

  private ProgramProcess() {}

  /**
   * Writes a program's classes to {@code target/classes} of its directory, and gives the command
   * that runs them: the directory's own executable {@code node} if there is one, or else Java. A
   * script that still names a renamed class is not used.
   *
   * @throws ProgramException if the classes can't be written, or there is no {@code node} and the
   *     program has no {@code main}
   */
  public static List<String> command(Compiled compiled, LoadedProgram program)
      throws ProgramException {
    JavaProject project = compiled.project();
    Path classes = project.classes().toAbsolutePath().normalize();
    compiled.write(classes);
    Path node = project.directory().resolve("node").toAbsolutePath().normalize();
    if (Files.isRegularFile(node)
        && Files.isExecutable(node)
        && !namesMissingClass(node, compiled)) {
      EditedPart.of(project.directory()); // the node of a part runs other classes
      return List.of(node.toString());
    }
    return java(classes, program);
  }

  private static boolean namesMissingClass(Path script, Compiled compiled) {
    try {
      Matcher named = SCRIPT_CLASS.matcher(Files.readString(script));
      return named.find() && !compiled.classes().containsKey(named.group(1));
    } catch (IOException e) {
      return false; // it is not text, so it is not our script
    }
  }

  /**
   * Writes a program's classes to a temporary directory, and gives the command that runs them. So
   * its source may be read-only.
   *
   * @param keeps whether the directory stays when this process ends
   * @throws ProgramException if the classes can't be written, or the program has no {@code main}
   */
  public static List<String> temporaryCommand(LoadedProgram program, boolean keeps)
      throws ProgramException {
    try {
      Path classes = Files.createTempDirectory("glomers-classes");
      program.compiled().write(classes);
      if (!keeps) {
        try (Stream<Path> files = Files.walk(classes)) {
          files.forEach(file -> file.toFile().deleteOnExit());
        }
      }
      return java(classes, program);
    } catch (IOException e) {
      throw new ProgramException(
          "can't create a temporary directory for the classes: " + FileError.text(e));
    }
  }

  private static List<String> java(Path classes, LoadedProgram program) throws ProgramException {
    List<String> command = new ArrayList<>();
    command.add(JAVA.toString());
    command.addAll(OPTIONS);
    command.addAll(
        List.of(
            "-cp", classes + File.pathSeparator + NodeClassPath.classPath(), mainClass(program)));
    return List.copyOf(command);
  }

  /**
   * Returns the class that runs a program as a process.
   *
   * @throws ProgramException if it has no {@code main}
   */
  public static String mainClass(LoadedProgram program) throws ProgramException {
    String error =
        """
        %s can't run as a process. It needs:
          static void main(String[] args) {
            glomers.common.io.StdioNode.main(%<s::new, args);
          }\
        """;
    return program
        .mainClass()
        .orElseThrow(() -> new ProgramException(error.formatted(program.className())));
  }
}
