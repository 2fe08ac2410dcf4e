package glomers.docs;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.acceptance.CommandRun;
import glomers.acceptance.Executables;
import glomers.workbench.console.ProcessTest;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A shell in a copy of the workbook: the real directories, and a launcher that runs the compiled
 * classes and builds nothing. Its tests have the whole final wait, like a user's.
 */
public final class Shell {
  /**
   * The setting for a build that a test starts. Maven and the JVM of its tests end before the
   * optimizing compiler or a concurrent collector would pay.
   */
  public static final String SHORT_RUN =
      "JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms128m";

  private static final List<String> DIRECTORIES =
      List.of("common", "docs", "part-3a", "part-3b", "part-3c", "workbench");

  private final Path directory;

  private Shell(Path directory) {
    this.directory = directory;
  }

  /**
   * Creates a copy in an empty directory.
   *
   * @param classes classes that precede those of the workbook on the class path; a directory of the
   *     workbook that it contains, with their source, takes the place of the real one
   */
  public static Shell in(Path directory, Optional<Path> classes) throws IOException {
    for (String name : DIRECTORIES) {
      Files.createSymbolicLink(
          directory.resolve(name),
          classes
              .map(path -> path.resolve(name))
              .filter(Files::exists)
              .orElse(PagesTest.HOME.resolve(name)));
    }
    List<String> words =
        CommandRun.command(classPath(classes), classes.isPresent() ? directory : PagesTest.HOME);
    Path launcher = directory.resolve("glomers");
    Files.writeString(
        launcher,
        "#!/bin/sh\nunset "
            + ProcessTest.SHORT_WAIT
            + "\nexec '"
            + String.join("' '", words)
            + "' \"$@\"\n");
    Executables.make(launcher);
    return new Shell(directory);
  }

  public static String classPath(Optional<Path> first) {
    String all = System.getProperty("java.class.path");
    return first.map(path -> path + File.pathSeparator + all).orElse(all);
  }

  /** Skips the test unless a trial of an optional tool, such as {@code jq --version}, succeeds. */
  public static void assumeRuns(String command) throws IOException, InterruptedException {
    Process trial = new ProcessBuilder("sh", "-c", command + " </dev/null >/dev/null 2>&1").start();
    assumeTrue(trial.waitFor() == 0, "a tool is missing or can't start: " + command);
  }

  /** Decodes a script's output, without bash's warnings that the user's locale is not installed. */
  public static String text(byte[] output) {
    return new String(output, StandardCharsets.UTF_8)
        .replaceAll("(?m)^.*warning: setlocale: .*\\R", "");
  }

  /** Runs a command, and returns its STDOUT and STDERR, interleaved as on a terminal. */
  public String run(String command) throws IOException, InterruptedException {
    Path out = Files.createTempFile(directory, "out", ".txt");
    new ProcessBuilder("bash", "-c", command)
        .directory(directory.toFile())
        .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
        .redirectErrorStream(true)
        .redirectOutput(out.toFile())
        .start()
        .waitFor();
    return text(Files.readAllBytes(out));
  }
}
