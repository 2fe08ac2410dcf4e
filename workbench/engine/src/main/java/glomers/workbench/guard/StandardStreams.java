package glomers.workbench.guard;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Hands what code of a simulated program prints to its node, and what a command prints that runs
 * beside others in this process to whoever runs it. Everything else goes to the standard streams.
 * Thread-safe.
 */
public final class StandardStreams {
  private static final InheritableThreadLocal<Captured> CAPTURED = new InheritableThreadLocal<>();

  private static boolean guarded; // guarded by the class

  private record Captured(OutputStream out, OutputStream err) {}

  private StandardStreams() {}

  /** Replaces {@code System.out} and {@code System.err}. Idempotent. */
  public static synchronized void guard() {
    if (!guarded) {
      guarded = true;
      System.setOut(guarded(System.out, true));
      System.setErr(guarded(System.err, false));
    }
  }

  /**
   * Runs something, and hands what its thread and the threads that it starts print to two streams.
   */
  public static <T> T capture(OutputStream out, OutputStream err, Callable<T> printing)
      throws Exception {
    guard();
    CAPTURED.set(new Captured(out, err));
    try {
      return printing.call();
    } finally {
      CAPTURED.remove();
    }
  }

  /** Returns this thread's STDOUT, for a simulation's thread that prints on its behalf. */
  public static PrintStream stdout() {
    Captured captured = CAPTURED.get();
    return captured == null
        ? System.out
        : new PrintStream(captured.out, true, StandardCharsets.UTF_8);
  }

  /** A stream in UTF-8, the encoding that the launcher sets. */
  private static PrintStream guarded(PrintStream original, boolean isStdout) {
    return new PrintStream(new Guarded(original, isStdout), true, StandardCharsets.UTF_8);
  }

  private static final class Guarded extends OutputStream {
    private final PrintStream original;
    private final boolean isStdout;

    Guarded(PrintStream original, boolean isStdout) {
      this.original = original;
      this.isStdout = isStdout;
    }

    @Override
    public void write(int next) throws IOException {
      write(new byte[] {(byte) next}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      Optional<ProgramGuard> guard = ProgramGuard.running();
      Captured captured = CAPTURED.get();
      if (guard.isPresent()) {
        guard.get().print(bytes, offset, length, isStdout);
      } else if (captured != null) {
        (isStdout ? captured.out : captured.err).write(bytes, offset, length);
      } else {
        original.write(bytes, offset, length);
      }
    }

    @Override
    public void flush() {
      original.flush();
    }
  }
}
