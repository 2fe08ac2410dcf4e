package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.cli.Glomers;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The result of a run of {@code glomers} with every part on its class path.
 *
 * @param output STDOUT and STDERR, interleaved
 */
public record CommandRun(int status, String output) {

  /**
   * Runs the command in this process.
   *
   * @param directory where relative paths begin; the output names files in it by such paths
   */
  public static CommandRun of(Path directory, String... arguments) throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    int status = Glomers.run(directory, output, output, arguments);
    return new CommandRun(
        status, output.toString(StandardCharsets.UTF_8).replace(directory + "/", ""));
  }

  /** Runs a command of the manual, which begins with {@code ./glomers}, and has no quotes. */
  public static CommandRun typed(Path directory, String command) throws Exception {
    return of(directory, arguments(command).toArray(String[]::new));
  }

  static List<String> arguments(String command) {
    return List.of(command.replace("./glomers ", "").split(" +", -1));
  }

  /** Returns the page that the output names, given the directory in which the command ran. */
  public Path pageIn(Path directory) {
    Matcher page = Pattern.compile("store/\\S+\\.html").matcher(output);
    assertThat(page.find()).as(output).isTrue();
    return directory.resolve(page.group());
  }

  /**
   * The beginning of a command that runs {@code glomers}, with the archive of its classes if they
   * are in a jar.
   */
  public static List<String> command(String classPath, Path home) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-XX:+UseSerialGC")); // for short runs
    command.addAll(List.of("-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8"));

    command.add("-Dglomers.home=" + home);
    String jar = Part.HOME.resolve("workbench/commands/target/workbench.jar").toString();
    boolean isJar = classPath.contains(jar);
    if (isJar) {
      command.add("-Xlog:disable");
      command.add("-XX:SharedArchiveFile=" + Archive.FILE);
    }
    command.addAll(List.of("-cp", (isJar ? jar + File.pathSeparator : "") + classPath));
    command.add("glomers.workbench.cli.Glomers");
    return command;
  }

  /** The archive of the workbench's classes, which the launcher makes for {@code learn}. */
  private static final class Archive {
    static final Path FILE = make();

    private static Path make() {
      try {
        new ProcessBuilder(Part.HOME.resolve("glomers").toString(), "learn", "--no-such-flag")
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start()
            .waitFor();
      } catch (IOException | InterruptedException e) {
        throw new IllegalStateException(e);
      }
      String name = "classes-" + System.getProperty("java.version") + ".jsa";
      Path archive = Part.HOME.resolve("workbench/commands/target").resolve(name);
      // Without it, each command would also lose the JDK's own archive, and only be slower.
      assertThat(archive).exists();
      return archive;
    }
  }
}
