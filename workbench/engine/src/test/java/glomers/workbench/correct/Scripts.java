package glomers.workbench.correct;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The Python programs in the test resources. */
public final class Scripts {
  private Scripts() {}

  /** Skips a test if there is no Python. */
  public static void assumePython() {
    assumeTrue(hasPython(), "these programs need python3 on the PATH");
  }

  /** Whether there is a Python to run scripts with. */
  public static boolean hasPython() {
    return Python.FILE.isPresent();
  }

  /** Makes an executable file. */
  public static Path executable(Path file, String text) throws IOException {
    return makeExecutable(Files.writeString(file, text));
  }

  /**
   * Makes a file executable, by replacing it with a copy that another process writes. A child that
   * another test started while this process wrote the file may still have it open, and Linux would
   * refuse to run it: "Text file busy".
   */
  public static Path makeExecutable(Path file) throws IOException {
    String replace = "cp -p \"$0\" \"$0.new\" && chmod 755 \"$0.new\" && mv -f \"$0.new\" \"$0\"";
    Process writer = new ProcessBuilder("sh", "-c", replace, file.toString()).start();
    assertThat(writer.onExit().join().exitValue()).as("replacing %s", file).isZero();
    return file;
  }

  /**
   * The Python itself: a version manager's {@code python3} is a script, which takes longer to start
   * than Python.
   */
  private static final class Python {
    static final Optional<String> FILE = find();

    private static Optional<String> find() {
      try {
        Process process =
            new ProcessBuilder("python3", "-c", "import sys; print(sys.executable)").start();
        String file = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        return Optional.of(file)
            .filter(found -> !found.isEmpty() && process.onExit().join().exitValue() == 0);
      } catch (IOException e) {
        return Optional.empty();
      }
    }
  }

  /**
   * The command that runs a script.
   *
   * @param program its name and its arguments
   */
  public static List<String> python(String folder, String program) {
    List<String> command = new ArrayList<>(List.of(Python.FILE.orElseThrow(), "-B"));
    command.addAll(List.of(program.split(" ")));
    // Python can't read a test jar, so look in this module's sources, and then in the engine's.
    Path name = Path.of("src/test/resources", folder, command.get(2));
    Path script =
        Stream.of("", "../engine")
            .map(module -> Path.of(module).resolve(name))
            .filter(Files::exists)
            .findFirst()
            .orElse(name);
    assertThat(script).exists();
    command.set(2, script.toAbsolutePath().normalize().toString());
    return command;
  }
}
