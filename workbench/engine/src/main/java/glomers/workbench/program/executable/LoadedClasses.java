package glomers.workbench.program.executable;

import glomers.workbench.machine.ProcessTree;
import glomers.workbench.text.TemporaryFiles;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Determines which classes a launcher script runs. The launcher is run once without input, and each
 * JVM that it starts logs where it loads its classes from. This works regardless of the script's
 * contents and the operating system. Not thread-safe.
 */
final class LoadedClasses {
  /** Matches a class-loading log line, such as {@code a.Main source: file:/p/target/classes/}. */
  private static final Pattern LOADED =
      Pattern.compile("(?m)^(?<name>\\S+) source: (?:jar:)?file:(?<place>/.*?)(?:!/.*)?\\n");

  private static final Pattern SOURCE = Pattern.compile("(.+)\\.(java|kt|scala|groovy)");
  private static final Pattern PACKAGE = Pattern.compile("(?mU)^\\s*package\\s+([\\w.]+)");
  private static final long POLL_MILLIS = 50;

  /** The maximum number of times to poll the logs. Matches a node's ten-second startup timeout. */
  private static final int MAX_POLLS = 200;

  /**
   * How many more times the logs are polled after the program's first class loads. The program may
   * never exit, so it gets only this long to load its other classes.
   */
  private static final int POLLS_AFTER_FIRST_CLASS = 6;

  private final ProgramSources launcherSources;
  private final Map<Path, List<String>> classNames = new LinkedHashMap<>();
  private boolean hasLoadedNonJdkClass;

  /**
   * A class of the program that the JVM has loaded.
   *
   * @param location the jar, directory or source file from which the class was loaded
   */
  private record Loaded(String name, Path location, ProgramSources project) {}

  private LoadedClasses(Path launcher) {
    launcherSources = new ProgramSources(launcher);
  }

  /** Whether a file is source code for the JVM. */
  static boolean isSource(Path file) {
    return SOURCE.matcher(file.getFileName().toString()).matches();
  }

  /**
   * Runs a launcher, and returns the build output that it loads. Preserves the thread's interrupt
   * status.
   *
   * @return empty if no JVM loaded a class whose source is known
   */
  static Optional<BuiltFile> of(Path launcher, List<String> args) throws IOException {
    Path logs = TemporaryFiles.add(Files.createTempDirectory("glomers-classes"));
    try {
      return new LoadedClasses(launcher).watch(start(launcher, args, logs), logs);
    } finally {
      TemporaryFiles.delete(logs);
    }
  }

  private static Process start(Path launcher, List<String> args, Path logs) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(Stream.concat(Stream.of(launcher.toString()), args.stream()).toList())
            .directory(logs.getParent().toFile()) // nodes also run in the temporary directory
            .redirectInput(Path.of("/dev/null").toFile())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    // The launcher may turn logging off, so override its options with _JAVA_OPTIONS. Class-data
    // archives hide where a class came from, so disable them by changing the boot class path.
    String options =
        "'-Xlog:class+load:file=\"%s/%%p.log\":none' '-Xbootclasspath/a:%s'".formatted(logs, logs);
    builder.environment().merge("_JAVA_OPTIONS", options, (before, more) -> before + " " + more);
    builder
        .environment()
        .put("GLOMERS_DISK", Files.createDirectory(logs.resolve("disk")).toString());
    builder.environment().put("GLOMERS_RESTARTS", "0");
    return builder.start();
  }

  private Optional<BuiltFile> watch(Process process, Path logs) throws IOException {
    try {
      int pollsLeft = MAX_POLLS;
      while (pollsLeft-- > 0 && !process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        if (pollsLeft > POLLS_AFTER_FIRST_CLASS
            && (!read(logs).isEmpty()
                || (hasLoadedNonJdkClass && classNames(launcherSources).isEmpty()))) {
          pollsLeft = POLLS_AFTER_FIRST_CLASS;
        }
      }
      return built(read(logs));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } finally {
      List<ProcessHandle> started = ProcessTree.scan(process::descendants).toList();
      process.destroyForcibly();
      started.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Parses the logs, and returns the program's classes that have been loaded so far. */
  private List<Loaded> read(Path logs) throws IOException {
    List<Loaded> loaded = new ArrayList<>();
    try (Stream<Path> files = Files.list(logs)) {
      for (Path log : files.filter(Files::isRegularFile).sorted().toList()) {
        Matcher line = LOADED.matcher(text(log));
        while (line.find()) {
          Path location = path(line.group("place"));
          hasLoadedNonJdkClass = true;
          for (ProgramSources project : List.of(launcherSources, new ProgramSources(location))) {
            if (classNames(project).contains(line.group("name"))) {
              loaded.add(new Loaded(line.group("name"), location, project));
              break;
            }
          }
        }
      }
    }
    return loaded;
  }

  /** Reads a file, tolerating malformed UTF-8, because a log may end in mid-character. */
  private static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  /** Converts a logged location to a path. The JVM URL-encodes some locations, but not others. */
  private static Path path(String location) {
    try {
      Path decoded = Path.of(new URI("file:" + location).getPath());
      return Files.exists(decoded) ? decoded : Path.of(location);
    } catch (URISyntaxException e) {
      return Path.of(location);
    }
  }

  /** Returns the qualified class names that correspond to a project's source file names. */
  private List<String> classNames(ProgramSources project) throws IOException {
    if (!classNames.containsKey(project.program())) {
      List<String> found = new ArrayList<>();
      for (Path file : project.code().stream().filter(LoadedClasses::isSource).toList()) {
        Matcher declared = PACKAGE.matcher(text(file));
        String name =
            (declared.find() ? declared.group(1) + "." : "")
                + SOURCE.matcher(file.getFileName().toString()).replaceFirst("$1");
        found.add(name);
        found.add(name + "Kt"); // Kotlin compiles the top-level functions of Foo.kt into FooKt
      }
      classNames.put(project.program(), found);
    }
    return classNames.get(project.program());
  }

  private Optional<BuiltFile> built(List<Loaded> loaded) throws IOException {
    if (loaded.isEmpty()) {
      return Optional.empty();
    }
    Loaded main = loaded.get(0);
    List<String> all = classNames(main.project);
    List<Path> files =
        loaded.stream()
            .map(Loaded::location)
            .distinct()
            .flatMap(location -> all.stream().map(name -> file(location, name)))
            .distinct()
            .filter(Files::exists)
            .toList();
    return Optional.of(new BuiltFile(file(main.location, main.name), files, main.project))
        .filter(any -> !files.isEmpty());
  }

  private static Path file(Path location, String name) {
    return Files.isDirectory(location)
        ? location.resolve(name.replace('.', '/') + ".class")
        : location;
  }
}
