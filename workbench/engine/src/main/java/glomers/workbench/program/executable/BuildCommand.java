package glomers.workbench.program.executable;

import glomers.workbench.machine.Daemon;
import glomers.workbench.machine.ProcessTree;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.text.JvmOptionsFilter;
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
 * A shell command that builds a program. Immutable.
 *
 * @param line the command line, which is passed to {@code /bin/sh}
 * @param directory the command's working directory
 * @param store the directory in which to record what the command has built
 */
public record BuildCommand(String line, Path directory, Path store) {
  private static final int MAX_OUTPUT_BYTES = 1 << 20;
  private static final int MAX_LINES = 40;
  private static final int MAX_LINE_LENGTH = 300;

  /**
   * The reason why a program can't be tested after a build. Immutable.
   *
   * @param built true if the command succeeded but left the program out of date; false if the
   *     command itself failed
   */
  public record Failure(boolean built, List<String> lines) {
    public Failure {
      lines = List.copyOf(lines);
    }
  }

  /**
   * Builds a program. If the thread is interrupted, the build is killed, and the thread's interrupt
   * status is preserved.
   *
   * @param program the executable under test
   * @param findBuiltFile locates the build output that the program runs; called before and after
   *     the build
   * @return the reason why the program can't be tested; empty if it appears to be up to date
   */
  public Optional<Failure> run(Path program, Supplier<Optional<BuiltFile>> findBuiltFile)
      throws IOException {
    List<BuiltFile.Version> before = findBuiltFile.get().map(BuiltFile::versions).orElse(List.of());
    // The start time is compared with file timestamps, so take it from the file system's clock.
    Path stamp = Files.write(Files.createDirectories(store).resolve("build-began"), new byte[0]);
    FileTime began = Files.getLastModifiedTime(stamp);
    // Prefer ctime, because a build may restore an old modification time. But avoid ctime if the
    // program is not yet executable, because a mere chmod would then look like a rebuild.
    boolean needsChmod = Files.exists(program) && !Files.isExecutable(program);
    String timeAttribute = needsChmod ? "lastModifiedTime" : "unix:ctime";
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
      if (status != 0) {
        return Optional.of(new Failure(false, failure(status, printed)));
      }
      Optional<BuiltFile> built = findBuiltFile.get();
      return built.isEmpty()
          ? Optional.empty()
          : checkUpToDate(
              program, built.get(), built.get().hasChanged(before, began, timeAttribute));
    } catch (ExecutionException e) {
      throw new IOException("can't read the output of the build command: " + line, e.getCause());
    } catch (InterruptedException e) {
      ProcessTree.scan(process::descendants).forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      return Optional.of(new Failure(false, List.of()));
    }
  }

  /**
   * Returns a failure if the build output is still older than its source, which suggests a wrong
   * command. Some edits do not affect the output, so the check is skipped if this command has ever
   * changed the output.
   */
  private Optional<Failure> checkUpToDate(Path program, BuiltFile built, boolean hasChanged)
      throws IOException {
    String markerText =
        "In %s, this command made %s:\n%s\n".formatted(directory, built.file(), line);
    Path marker =
        store.resolve(
            "built-" + UUID.nameUUIDFromBytes(markerText.getBytes(StandardCharsets.UTF_8)));
    if (hasChanged) {
      Files.createDirectories(store);
      Files.write(marker, markerText.getBytes(StandardCharsets.UTF_8));
    }
    Optional<Path> newer = Files.exists(marker) ? Optional.empty() : built.newerSource();
    if (newer.isEmpty()) {
      return Optional.empty();
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        built.olderThanMessage(newer.get())
            + ", but was not updated by the build command: "
            + line);
    lines.add(
        "Nothing was tested. To check that the command builds the program, move the old file aside and"
            + " run learn again:");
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
