package glomers.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.docs.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * An interactive shell in a pseudo-terminal, whose screen tmux renders. Its prompt is "STATUS>".
 */
final class Tmux implements AutoCloseable {
  // Only a hang may exceed this, not a slow and busy machine. It is below the timeout of a test,
  // so that a failure shows the screen.
  private static final long TIMEOUT_SECONDS = 300;

  private final Path directory;
  private final Semaphore changed = new Semaphore(0);

  /** Starts a tmux server for this shell alone. Skips the test if there is no tmux. */
  Tmux(Path directory, int columns) throws Exception {
    Shell.assumeRuns("tmux -V");
    this.directory = directory;
    String shell = "exec env -u NO_COLOR HISTFILE= PS1='$?> ' bash --norc";
    // In control mode, tmux prints a line whenever the screen changes.
    Process client = start("-C", "new-session", "-x", "" + columns, "-y", "100", shell);
    new Thread(() -> client.inputReader(UTF_8).lines().forEach(line -> changed.release())).start();
    await("0>");
  }

  /** Sends text, or keys such as {@code C-c}. They arrive together. */
  void send(String... keys) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("send-keys", "--"));
    arguments.addAll(List.of(keys));
    run(arguments.toArray(String[]::new));
  }

  /** Types a line at the speed of a person. */
  void type(String line) throws IOException {
    for (char next : (line + "\r").toCharArray()) {
      send(String.valueOf(next), ";", "run-shell", "-d", "0.05");
    }
  }

  /** Waits until the screen or its history has a match of {@code regex}, and returns both. */
  String await(String regex) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (true) {
      changed.drainPermits();
      String screen = run("capture-pane", "-p", "-S", "-").stripTrailing();
      if (Pattern.compile(regex, Pattern.DOTALL).matcher(screen).find()) {
        return screen;
      }
      assertThat(changed.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS))
          .withFailMessage("expected %s on this screen:%n%s", regex, screen)
          .isTrue();
    }
  }

  /** Runs a command of tmux, and returns its output. */
  String run(String... arguments) throws IOException {
    return new String(start(arguments).getInputStream().readAllBytes(), UTF_8);
  }

  private Process start(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("tmux", "-S", "socket", "-f", "/dev/null"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().remove("TMUX");
    builder.environment().put("SHELL", "/bin/sh");
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().merge("PATH", Part.HOME + ":", (path, first) -> first + path);
    return builder.redirectErrorStream(true).start();
  }

  /**
   * Kills what still runs in the shell, and then the server. After a mere hangup, a command could
   * live long enough to write into the directory while the test deletes it.
   */
  @Override
  public void close() throws IOException {
    long pid = Long.parseLong(run("display-message", "-p", "#{pane_pid}").strip());
    ProcessHandle shell = ProcessHandle.of(pid).orElseThrow();
    List<ProcessHandle> commands = shell.children().toList();
    shell.descendants().forEach(ProcessHandle::destroyForcibly);
    commands.forEach(it -> it.onExit().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join());
    run("kill-server");
  }
}
