package glomers.workbench.cluster.process;

import glomers.workbench.program.executable.Buffering;
import glomers.workbench.program.executable.ProgramFile;
import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Language.Trait;
import glomers.workbench.program.language.Languages;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A process with pipes for STDIN and STDOUT, and a log of its STDERR. Signals are also sent to its
 * descendants, since the program started by a wrapper script must not outlive the script.
 * Thread-safe.
 */
public final class ChildProcess {
  private static final String RUN_BY_SHELL =
      " Its first line does not begin with #!, so a shell ran it.";

  /** Java adds this to the number of the signal that ended a process, as shells do. */
  private static final int BY_SIGNAL = 128;

  private static final int LAST_SIGNAL = 64;

  /** A process that ended may have left one that keeps its STDERR open. */
  private static final long LOG_END_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final Path program;
  private final Process process;
  private final Path log;
  private final StderrLog stderr;
  private volatile boolean killed;
  private volatile List<ProcessHandle> left = List.of(); // its descendants when it was killed alone

  private ChildProcess(Path program, Process process, Path log, StderrLog stderr) {
    this.program = program;
    this.process = process;
    this.log = log;
    this.stderr = stderr;
  }

  /**
   * Starts a process, in the same directory as Maelstrom would.
   *
   * @param log the file for its STDERR
   * @param restarts how many processes of the same node have ended; they leave it their log, and
   *     their directory
   */
  static ChildProcess start(List<String> command, Path log, int restarts) throws IOException {
    if (restarts == 0) {
      NodeDirectory.clear(log);
    }
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(Path.of(System.getProperty("java.io.tmpdir")).toFile());
    builder.environment().put("GLOMERS_DISK", NodeDirectory.of(log).toString());
    builder.environment().put("GLOMERS_RESTARTS", Integer.toString(restarts));
    OutputStream out =
        Files.newOutputStream(
            log,
            StandardOpenOption.CREATE,
            restarts == 0 ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.APPEND);
    try {
      Process process = builder.start();
      StderrLog stderr = StderrLog.start(process.getErrorStream(), out);
      return new ChildProcess(Path.of(command.get(0)), process, log, stderr);
    } catch (IOException e) {
      out.close();
      throw e;
    }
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

  /** Whether the process is running. */
  boolean isAlive() {
    return process.isAlive();
  }

  /** Kills the process with SIGKILL. */
  public void kill() {
    killed = true;
    Stream.concat(left.stream(), process.descendants()).forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }

  /** Kills the process and none of those that it started, as Maelstrom does. */
  void killAlone() {
    killed = true;
    left = process.descendants().toList();
    process.destroyForcibly();
  }

  /**
   * The commands of the processes that {@link #killAlone} left, as far as they run and the system
   * tells.
   */
  List<String> left() {
    return left.stream()
        .filter(ProcessHandle::isAlive)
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

  /**
   * Sends a signal.
   *
   * @param name the name without SIG, such as {@code STOP}
   */
  void signal(String name) {
    signal(name, tree().toList());
  }

  /** Asks the processes that can to write what their threads do. Returns whether any can. */
  boolean askThreads() {
    List<ProcessHandle> able = tree().filter(ThreadDump::isWrittenBy).toList();
    if (!able.isEmpty()) {
      signal("QUIT", able);
    }
    return !able.isEmpty();
  }

  /** Deletes the directory that was for the next process of its node, if nothing is there. */
  void cleanUp() {
    NodeDirectory.deleteIfEmpty(log);
  }

  /** The last lines of its STDERR, with those of its threads. */
  List<String> log() {
    return LogTail.lines(log);
  }

  /** Whether its source shows that it leaves its output in a buffer. */
  boolean neverFlushes() {
    return Buffering.isNeverFlushed(program);
  }

  /** Whether it writes without a buffer, and ends when it is asked for its threads. */
  boolean endsWithItsThreads() {
    return tree().anyMatch(ThreadDump::isLast) && Buffering.isNeverBuffered(program);
  }

  /** The language of its program; empty if unknown. */
  Optional<Language> language() {
    return Language.of(program);
  }

  private Stream<ProcessHandle> tree() {
    return Stream.concat(Stream.of(handle()), process.descendants());
  }

  private static void signal(String name, List<ProcessHandle> processes) {
    try {
      List<String> command =
          Stream.concat(
                  Stream.of("kill", "-" + name),
                  processes.stream().map(one -> Long.toString(one.pid())))
              .toList();
      new ProcessBuilder(command).start().waitFor();
    } catch (IOException e) {
      throw new UncheckedIOException("no kill(1) to send SIG" + name + " to nodes with", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for the process to end. Returns whether it did before the timeout. */
  public boolean awaitEnd(long timeoutMillis) throws InterruptedException {
    return process.waitFor(timeoutMillis, TimeUnit.MILLISECONDS);
  }

  /** Waits for the process to end, and for the rest of its log. Describes how it ended. */
  public String awaitStatus() throws InterruptedException {
    int status = process.waitFor();
    awaitLog(LOG_END_NANOS);
    int signal = status - BY_SIGNAL; // a program may also end itself with such a status
    return "exit status "
        + status
        + (signal > 0 && signal <= LAST_SIGNAL ? " (signal " + signal + ")" : "");
  }

  /** The last lines of its STDERR, as a sentence that begins with a space. */
  public String lastWords() {
    return (ProgramFile.namesNoInterpreter(program) ? RUN_BY_SHELL + firstLine() : "")
        + RelativePath.advice(log(), language())
        + UnhandledMessage.in(log()).orElse("")
        + LogTail.describe(log);
  }

  private String firstLine() {
    return language()
        .or(() -> Optional.of(Languages.PYTHON)) // an example
        .flatMap(
            language ->
                language
                    .text(Trait.INTERPRETER)
                    .map(name -> " For %s, write #!/usr/bin/env %s.".formatted(language, name)))
        .orElse("");
  }
}
