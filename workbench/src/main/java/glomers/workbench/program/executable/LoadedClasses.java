package glomers.workbench.program.executable;

import glomers.workbench.text.Directories;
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
 * Finds out which classes a launcher starts, by asking the JVM: the launcher runs once without
 * input, and each JVM that it starts logs where it loads its classes from. That needs no knowledge
 * of the launcher, and none of the system. Not thread-safe.
 */
final class LoadedClasses {
  /** Such as {@code a.Main source: file:/p/target/classes/}. */
  private static final Pattern LOADED =
      Pattern.compile("(?m)^(?<name>\\S+) source: (?:jar:)?file:(?<place>/.*?)(?:!/.*)?\\n");

  private static final Pattern SOURCE = Pattern.compile("(.+)\\.(java|kt|scala|groovy)");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+([\\w.]+)");
  private static final long LOOK_MILLIS = 50;

  /** Ten seconds, which a node has for its start. */
  private static final int MOST_LOOKS = 200;

  /** How long a program that does not end with its input can load more of its classes. */
  private static final int LOOKS_AFTER_FIRST = 6;

  private final ProgramSources own;
  private final Map<Path, List<String>> names = new LinkedHashMap<>(); // by file of a project
  private boolean hasBegun; // whether a class came from outside the JDK, even one without source

  /**
   * A class of the program.
   *
   * @param place the jar, the directory or the source file from which it was loaded
   */
  private record Loaded(String name, Path place, ProgramSources project) {}

  private LoadedClasses(Path launcher) {
    own = new ProgramSources(launcher);
  }

  /** Whether a file is source code for the JVM. */
  static boolean isSource(Path file) {
    return SOURCE.matcher(file.getFileName().toString()).matches();
  }

  /**
   * What a launcher starts. If the thread is interrupted, it remains so.
   *
   * @return empty if no JVM loaded a class whose source is known
   */
  static Optional<BuiltFile> of(Path launcher, List<String> args) throws IOException {
    Path logs = Files.createTempDirectory("glomers-classes");
    try {
      return new LoadedClasses(launcher).watch(start(launcher, args, logs), logs);
    } finally {
      Directories.delete(logs);
    }
  }

  private static Process start(Path launcher, List<String> args, Path logs) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(Stream.concat(Stream.of(launcher.toString()), args.stream()).toList())
            .directory(logs.getParent().toFile()) // where nodes start
            .redirectInput(Path.of("/dev/null").toFile())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    // _JAVA_OPTIONS comes after the launcher's own options, which may turn logs off.
    // With another boot class path, the JVM takes no class from an archive, which hides its place.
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
      int left = MOST_LOOKS;
      while (left-- > 0 && !process.waitFor(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
        if (left > LOOKS_AFTER_FIRST
            && (!read(logs).isEmpty() || (hasBegun && names(own).isEmpty()))) {
          left = LOOKS_AFTER_FIRST;
        }
      }
      return built(read(logs));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } finally {
      List<ProcessHandle> started = process.descendants().toList();
      process.destroyForcibly();
      started.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** The classes of the program that were loaded so far. */
  private List<Loaded> read(Path logs) throws IOException {
    List<Loaded> loaded = new ArrayList<>();
    try (Stream<Path> files = Files.list(logs)) {
      for (Path log : files.filter(Files::isRegularFile).sorted().toList()) {
        Matcher line = LOADED.matcher(text(log));
        while (line.find()) {
          Path place = path(line.group("place"));
          hasBegun = true;
          for (ProgramSources project : List.of(own, new ProgramSources(place))) {
            if (names(project).contains(line.group("name"))) {
              loaded.add(new Loaded(line.group("name"), place, project));
              break;
            }
          }
        }
      }
    }
    return loaded;
  }

  /** Accepts any bytes: a log may end in the middle of a character. */
  private static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  /** The JVM logs some places as URLs, and others as paths. */
  private static Path path(String place) {
    try {
      Path decoded = Path.of(new URI("file:" + place).getPath());
      return Files.exists(decoded) ? decoded : Path.of(place);
    } catch (URISyntaxException e) {
      return Path.of(place);
    }
  }

  /** The classes that are named after the source files of a project. */
  private List<String> names(ProgramSources project) throws IOException {
    if (!names.containsKey(project.program())) {
      List<String> found = new ArrayList<>();
      for (Path file : project.code().stream().filter(LoadedClasses::isSource).toList()) {
        Matcher declared = PACKAGE.matcher(text(file));
        String name =
            (declared.find() ? declared.group(1) + "." : "")
                + SOURCE.matcher(file.getFileName().toString()).replaceFirst("$1");
        found.add(name);
        found.add(name + "Kt"); // Kotlin's class for the functions of a file
      }
      names.put(project.program(), found);
    }
    return names.get(project.program());
  }

  private Optional<BuiltFile> built(List<Loaded> loaded) throws IOException {
    if (loaded.isEmpty()) {
      return Optional.empty();
    }
    Loaded main = loaded.get(0);
    List<String> all = names(main.project);
    List<Path> files =
        loaded.stream()
            .map(Loaded::place)
            .distinct()
            .flatMap(place -> all.stream().map(name -> file(place, name)))
            .distinct()
            .filter(Files::exists)
            .toList();
    return Optional.of(new BuiltFile(file(main.place, main.name), files, main.project))
        .filter(any -> !files.isEmpty());
  }

  private static Path file(Path place, String name) {
    return Files.isDirectory(place) ? place.resolve(name.replace('.', '/') + ".class") : place;
  }
}
