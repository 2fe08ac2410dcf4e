package glomers.workbench.cluster.process;

import glomers.workbench.machine.Daemon;
import glomers.workbench.machine.ProcessTree;
import glomers.workbench.text.Directories;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A process with pipes for STDIN and STDOUT, and a log of its STDERR. Signals are also sent to its
 * descendants, since the program started by a wrapper script must not outlive the script.
 * Thread-safe.
 */
public final class ChildProcess {
  /** Java adds this to the number of the signal that ended a process, as shells do. */
  private static final int BY_SIGNAL = 128;

  private static final int LAST_SIGNAL = 64;

  /** A process that ended may have left one that keeps its STDERR open. */
  private static final long LOG_END_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final Path program;
  private final Process process;
  private final Path log;
  private final StderrLog stderr;
  private final Descendants descendants;
  private volatile boolean killed;

  private ChildProcess(
      Path program, Process process, Path log, StderrLog stderr, Watchdog watchdog) {
    this.program = program;
    this.process = process;
    this.log = log;
    this.stderr = stderr;
    this.descendants = Descendants.track(process.toHandle(), watchdog);
  }

  /**
   * Starts a process, in the same directory as Maelstrom would.
   *
   * @param log the file for its STDERR
   * @param restarts how many processes of the same node have ended; they leave it their log, and
   *     their directory
   */
  static ChildProcess start(List<String> command, Path log, int restarts, Watchdog watchdog)
      throws IOException {
    if (restarts == 0) {
      Directories.delete(disk(log));
      Files.createDirectory(disk(log));
    }
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(Path.of(System.getProperty("java.io.tmpdir")).toFile());
    builder.environment().put("GLOMERS_DISK", disk(log).toString());
    builder.environment().put("GLOMERS_RESTARTS", Integer.toString(restarts));
    OutputStream out =
        Files.newOutputStream(
            log,
            StandardOpenOption.CREATE,
            restarts == 0 ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.APPEND);
    try {
      Process process = builder.start();
      StderrLog stderr = StderrLog.start(process.getErrorStream(), out);
      return new ChildProcess(Path.of(command.get(0)), process, log, stderr, watchdog);
    } catch (IOException e) {
      out.close();
      throw e;
    }
  }

  StampedLines stderrLines() {
    return stderr.lines();
  }

  /** Its STDIN. */
  public OutputStream stdin() {
    return process.getOutputStream();
  }

  /** Its STDOUT. */
  public InputStream stdout() {
    return process.getInputStream();
  }

  /** The handle of the process. */
  public ProcessHandle handle() {
    return process.toHandle();
  }

  /** Kills the process and its descendants with SIGKILL. Its output so far can still be read. */
  public void kill() {
    killed = true;
    descendants.killWithRoot();
    Daemon.start("stdin-close", this::closeStdin);
  }

  /** Closes its STDIN. Blocks while another thread is writing to a full pipe. */
  void closeStdin() {
    try {
      stdin().close();
    } catch (IOException e) {
      // The process has closed its end of the pipe.
    }
  }

  /** Remembers its current descendants, so that they can be killed even if it exits at once. */
  public void rememberDescendants() {
    descendants.refresh();
  }

  /** Kills the descendants of a process that has exited by itself. */
  void killOrphans() {
    descendants.killWithRoot();
  }

  /** Kills the process and none of those that it started, as Maelstrom does. */
  void killAlone() {
    killed = true;
    descendants.refresh();
    handle().destroyForcibly();
    // Process.destroyForcibly also closes the pipes, so it waits for any blocked write to STDIN.
    Daemon.start("pipes-close", process::destroyForcibly);
  }

  /**
   * The commands of the processes that {@link #killAlone} left, as far as they run and the system
   * tells.
   */
  List<String> left() {
    return descendants.list().stream()
        .filter(ProcessTree::isRunning)
        .flatMap(process -> process.info().commandLine().stream())
        .toList();
  }

  /** Waits until all who had its STDERR open have closed it; false if that takes too long. */
  boolean awaitLog(long timeoutNanos) throws InterruptedException {
    return stderr.awaitEnd(timeoutNanos);
  }

  /** Whether {@link #kill} was called: then its end is no failure of its program. */
  boolean wasKilled() {
    return killed;
  }

  /** Deletes the directory that was for the next process of its node, if nothing is there. */
  void cleanUp() {
    try {
      Files.deleteIfExists(disk(log));
    } catch (IOException e) {
      // The node has stored something.
    }
  }

  /**
   * The directory that a node finds again after a crash: for {@code n0.log}, it is {@code n0.disk}.
   */
  private static Path disk(Path log) {
    String name = log.getFileName().toString().replaceFirst("\\.log$", "");
    return log.resolveSibling(name + ".disk").toAbsolutePath();
  }

  public Path program() {
    return program;
  }

  /** The file that holds its STDERR. */
  public Path log() {
    return log;
  }

  /** The process and its descendants, as far as they run now. */
  public ProcessTree tree() {
    return ProcessTree.of(handle());
  }

  /** Waits for the process to end. Returns whether it did before the timeout. */
  public boolean awaitEnd(long timeoutMillis) throws InterruptedException {
    return process.waitFor(timeoutMillis, TimeUnit.MILLISECONDS);
  }

  /** Waits for the process to end, and for the rest of its log. Describes how it ended. */
  public String awaitStatus() throws InterruptedException {
    String status = awaitExit();
    awaitLog(LOG_END_NANOS);
    return status;
  }

  /** Waits for the process to exit, but not for its pipes to close. Describes how it ended. */
  String awaitExit() throws InterruptedException {
    int status = process.waitFor();
    int signal = status - BY_SIGNAL; // a program may also end itself with such a status
    return "exit status "
        + status
        + (signal > 0 && signal <= LAST_SIGNAL ? " (signal " + signal + ")" : "");
  }
}
