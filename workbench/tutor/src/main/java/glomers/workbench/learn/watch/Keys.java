package glomers.workbench.learn.watch;

import glomers.workbench.machine.Daemon;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The keyboard. On a terminal, a key counts at once: {@code stty} turns off the waiting for Enter,
 * and the echo. Other input there, such as a pasted command, presses no key. Where there is no
 * {@code stty}, or STDIN is no terminal, a line is read, and each of its characters is a key.
 * Opened once in a process: a thread that waits for a key can't be ended, and would take the first
 * one of the next. Thread-safe.
 */
public final class Keys implements AutoCloseable {

  /** Characters that arrive within this time have arrived together. */
  private static final long BURST_MILLIS = 10;

  private final Optional<String> settings; // of the terminal, before

  private final KeyFilter filter = new KeyFilter(); // confined to the thread that reads
  private boolean isClosed; // guarded by this

  private Keys(Optional<String> settings) {
    this.settings = settings;
  }

  /**
   * Begins to read keys.
   *
   * @param pressed called for each key, on a thread of its own
   */
  public static Keys open(InputStream in, Consumer<Character> pressed) {
    Optional<String> settings = stty("-g").filter(before -> stty("-icanon", "-echo").isPresent());
    Keys keys = new Keys(settings);
    if (settings.isPresent()) {
      Runtime.getRuntime().addShutdownHook(new Thread(keys::close, "terminal"));
      onContinue(keys::resume);
    }
    Daemon.start("keys", () -> keys.read(in, pressed)); // a blocked read can't be ended

    return keys;
  }

  /** Whether a key counts at once, or else only after Enter. */
  public boolean immediate() {
    return settings.isPresent();
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    settings.ifPresent(Keys::stty);
  }

  /** Sets the terminal's mode again, because the shell resets it at Ctrl-Z. */
  private synchronized void resume() {
    if (!isClosed) {
      stty("-icanon", "-echo");
    }
  }

  /** Runs an action at each SIGCONT. It uses reflection because javac always warns of sun.misc. */
  private static void onContinue(Runnable action) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> type = Class.forName("sun.misc.SignalHandler");
      InvocationHandler call =
          (proxy, method, args) -> {
            action.run();
            return null;
          };
      Object handler = Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, call);
      Object cont = signal.getConstructor(String.class).newInstance("CONT");
      signal.getMethod("handle", signal, type).invoke(null, cont, handler);
    } catch (ReflectiveOperationException e) {
      // On this JVM, keys need Enter after Ctrl-Z.
    }
  }

  private void read(InputStream in, Consumer<Character> pressed) throws InterruptedException {
    try {
      for (int next = in.read(); next >= 0; next = in.read()) {
        if (immediate()) {
          Thread.sleep(BURST_MILLIS);
          String rest = new String(in.readNBytes(in.available()), StandardCharsets.UTF_8);
          filter.keyOf((char) next + rest, System.nanoTime()).ifPresent(pressed);
        } else if (!Character.isWhitespace(next)) {
          pressed.accept(Character.toLowerCase((char) next));
        }
      }
    } catch (IOException e) {
      // no more keys
    }
  }

  /** Runs stty on this process's STDIN: what it prints, or empty if it fails. */
  private static Optional<String> stty(String... words) {
    try {
      List<String> command = new ArrayList<>(List.of("stty"));
      command.addAll(List.of(words));
      Process process =
          new ProcessBuilder(command)
              .redirectInput(Redirect.INHERIT)
              .redirectError(Redirect.DISCARD)
              .start();
      String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return process.waitFor() == 0 ? Optional.of(out.strip()) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
