package glomers.workbench.program.executable;

import glomers.workbench.machine.Daemon;
import glomers.workbench.machine.ProcessTree;
import glomers.workbench.text.JvmOptionsFilter;
import glomers.workbench.text.Printable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * A shell command that builds a program. Immutable.
 *
 * @param line the command line, which is passed to {@code /bin/sh}
 * @param directory the command's working directory
 */
public record BuildCommand(String line, Path directory) {
  private static final int MAX_OUTPUT_BYTES = 1 << 20;
  private static final int MAX_LINES = 40;
  private static final int MAX_LINE_LENGTH = 300;

  /**
   * Builds a program. If the thread is interrupted, the build is killed, and the thread's interrupt
   * status is preserved.
   *
   * @return lines that say why the build failed; empty if it succeeded
   */
  public Optional<List<String>> run() throws IOException {
    Process process =
        new ProcessBuilder("/bin/sh", "-c", line)
            .directory(directory.toFile())
            .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
            .redirectErrorStream(true)
            .start();
    // Killing the build can make this read throw. A FutureTask keeps that exception off STDERR.
    FutureTask<String> output = new FutureTask<>(() -> read(process));
    Daemon.start("build-output", output::run);
    try {
      int status = process.waitFor();
      String printed = output.get();
      return status == 0 ? Optional.empty() : Optional.of(failure(status, printed));
    } catch (ExecutionException e) {
      throw new IOException("can't read the output of the build command: " + line, e.getCause());
    } catch (InterruptedException e) {
      ProcessTree.scan(process::descendants).forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      return Optional.of(List.of());
    }
  }

  private List<String> failure(int status, String output) {
    List<String> lines = new ArrayList<>();
    lines.add("the build failed with exit status " + status + ": " + line);
    List<String> printed = output.lines().toList();
    printed.stream()
        .limit(MAX_LINES)
        .map(text -> Printable.text(text, MAX_LINE_LENGTH))
        .forEach(lines::add);
    if (printed.size() > MAX_LINES) {
      lines.add("… (showing " + MAX_LINES + " of " + printed.size() + " lines)");
    }
    return lines;
  }

  private static String read(Process process) throws IOException {
    try (InputStream in = process.getInputStream()) {
      String start = JvmOptionsFilter.text(in.readNBytes(MAX_OUTPUT_BYTES));
      // A full pipe would block the build, so read and discard the remaining output.
      in.transferTo(OutputStream.nullOutputStream());
      return start;
    }
  }
}
