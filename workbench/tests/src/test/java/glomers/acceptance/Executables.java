package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;

/** Files that a test writes and then runs. */
public final class Executables {
  private Executables() {}

  /**
   * Makes a file executable, by replacing it with a copy that another process writes. A child that
   * another test started while this process wrote the file may still have it open, and Linux would
   * refuse to run it: "Text file busy".
   */
  public static Path make(Path file) throws IOException {
    String replace = "cp -p \"$0\" \"$0.new\" && chmod 755 \"$0.new\" && mv -f \"$0.new\" \"$0\"";
    Process writer = new ProcessBuilder("sh", "-c", replace, file.toString()).start();
    assertThat(writer.onExit().join().exitValue()).as("replacing %s", file).isZero();
    return file;
  }
}
