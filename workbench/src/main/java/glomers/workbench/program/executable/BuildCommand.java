package glomers.workbench.program.executable;

import glomers.workbench.machine.Daemon;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.text.Printable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * A command that builds a program, as a shell runs it. Immutable.
 *
 * @param line what one would type
 * @param directory where
 * @param store the directory that remembers which files the command was seen to make
 */
public record BuildCommand(String line, Path directory, Path store) {
  private static final int MOST_BYTES = 1 << 20;
  private static final int MOST_LINES = 40;
  private static final int MOST_CHARS = 300;

  /**
   * Why a program can't be tested after a build. Immutable.
   *
   * @param built whether the command succeeded, and did not build the program
   */
  public record Failure(boolean built, List<String> lines) {
    public Failure {
      lines = List.copyOf(lines);
    }
  }

  /**
   * Builds a program. If the thread is interrupted, the build ends, and the thread remains
   * interrupted.
   *
   * @param program the file that is tested
   * @param started finds what the program starts, before and after the build
   * @return why it can't be tested; empty if it is up to date, as far as can be said
   */
  public Optional<Failure> run(Path program, Supplier<Optional<BuiltFile>> started)
      throws IOException {
    List<BuiltFile.Version> before = started.get().map(BuiltFile::versions).orElse(List.of());
    Path stamp = Files.write(Files.createDirectories(store).resolve("build-began"), new byte[0]);
    FileTime began = Files.getLastModifiedTime(stamp); // by the clock that files have
    // Only ctime shows that an old copy was restored, but the chmod that a launcher needs sets it.
    boolean needsChmod = Files.exists(program) && !Files.isExecutable(program);
    String time = needsChmod ? "lastModifiedTime" : "unix:ctime";
    Process process =
        new ProcessBuilder("/bin/sh", "-c", line)
            .directory(directory.toFile())
            .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
            .redirectErrorStream(true)
            .start();
    // An interrupted build closes its output under the reader, whose error then nobody gets.
    FutureTask<String> output = new FutureTask<>(() -> read(process));
    Daemon.start("build-output", output::run);
    try {
      int status = process.waitFor();
      String printed = output.get();
      if (status != 0) {
        return Optional.of(new Failure(false, failure(status, printed)));
      }
      Optional<BuiltFile> built = started.get();
      return built.isEmpty()
          ? Optional.empty()
          : leftOld(program, built.get(), built.get().hasChanged(before, began, time));
    } catch (ExecutionException e) {
      throw new IOException("the output of the build can't be read: " + line, e.getCause());
    } catch (InterruptedException e) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      return Optional.of(new Failure(false, List.of()));
    }
  }

  /**
   * Whether the command built something else: it would be an old program that is tested. A command
   * that has once made the file may leave it old, as after an edit of a comment.
   */
  private Optional<Failure> leftOld(Path program, BuiltFile built, boolean hasChanged)
      throws IOException {
    String fact = "In %s, this command made %s:\n%s\n".formatted(directory, built.file(), line);
    Path seen =
        store.resolve("built-" + UUID.nameUUIDFromBytes(fact.getBytes(StandardCharsets.UTF_8)));
    if (hasChanged) {
      Files.createDirectories(store);
      Files.write(seen, fact.getBytes(StandardCharsets.UTF_8));
    }
    Optional<Path> newer = Files.exists(seen) ? Optional.empty() : built.newerSource();
    if (newer.isEmpty()) {
      return Optional.empty();
    }
    List<String> lines = new ArrayList<>();
    lines.add(built.isOlderThan(newer.get()) + ", and this command did not change it: " + line);
    lines.add(
        "So nothing is tested. To see whether the command makes it, move it aside, and run learn again:");
    lines.add(
        "  mv %s %s"
            .formatted(
                RepeatCommand.quoted(built.file().toString()),
                RepeatCommand.quoted(built.file() + ".old")));
    new BuildAdvice(program, directory)
        .build()
        .filter(command -> !command.equals(line))
        .ifPresent(
            command -> lines.add("Or build it with --build " + RepeatCommand.quoted(command)));
    return Optional.of(new Failure(true, lines));
  }

  private List<String> failure(int status, String output) {
    List<String> lines = new ArrayList<>();
    lines.add("the build fails, with exit status " + status + ": " + line);
    List<String> printed = output.lines().toList();
    printed.stream()
        .limit(MOST_LINES)
        .map(text -> Printable.text(text, MOST_CHARS))
        .forEach(lines::add);
    if (printed.size() > MOST_LINES) {
      lines.add("… and " + (printed.size() - MOST_LINES) + " lines more");
    }
    return lines;
  }

  private static String read(Process process) throws IOException {
    try (InputStream in = process.getInputStream()) {
      String start = new String(in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
      in.transferTo(OutputStream.nullOutputStream()); // so that the command does not wait
      return start;
    }
  }
}
