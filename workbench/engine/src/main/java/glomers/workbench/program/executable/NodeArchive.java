package glomers.workbench.program.executable;

import glomers.workbench.program.JavaProject;
import glomers.workbench.program.NodeClassPath;
import glomers.workbench.program.ProgramProcess;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.text.TemporaryFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A class-data archive of {@code common} and Jackson, which halves the start-up time of a Java
 * node. It has none of the program's classes, so an edit can't make it stale. Immutable.
 *
 * <p>A JVM that rejects an archive starts without any, even without the JDK's own. So a stamp
 * beside the archive says what it fits. A project's script {@code node} reads the stamp, too.
 *
 * <p>The jars go on the boot class path, where the script of every project expects them.
 *
 * <p>An ahead-of-time cache is not used, because some JVMs run outdated code from it.
 *
 * @param jars the archived jars, in the order of that path
 */
public record NodeArchive(Path directory, List<Path> jars) {
  /** So few nodes start in time without an archive, which takes seconds to make. */
  private static final int MAX_NODES_WITHOUT = 5;

  private static final long TIMEOUT_SECONDS = 120;
  private static final String FILE = "library.jsa";
  private static final String STAMP = "library.stamp";

  /** The {@code java} that scripts find. It may be a wrapper, as on macOS or with asdf. */
  private static final Path JAVA_COMMAND =
      Path.of(System.getProperty("glomers.java", ProgramProcess.JAVA.toString())).toAbsolutePath();

  /** The boot class path can't see {@code java.sql}, and hides a copy of a library class. */
  private static final Pattern NEEDS_CLASS_PATH =
      Pattern.compile("java\\.sql\\.|package glomers\\.common");

  /** Makes the archive for a program's nodes, if they are many and it is missing or stale. */
  public static void prepare(SystemUnderTest system, int nodes) throws InterruptedException {
    if (nodes > MAX_NODES_WITHOUT) {
      List<String> command = system.command();
      Optional<NodeArchive> archive = ofJava(command).or(() -> ofScript(Path.of(command.get(0))));
      if (archive.isPresent() && !archive.get().isCurrent()) {
        archive.get().make();
      }
    }
  }

  /** Returns the command that starts a node, with the archive unless a script finds it itself. */
  public static List<String> command(SystemUnderTest system) {
    List<String> command = new ArrayList<>(system.command());
    ofJava(command)
        .filter(NodeArchive::isCurrent)
        .filter(any ->
            system.compiled().stream()
                .flatMap(it -> it.sources().stream())
                .noneMatch(file -> NEEDS_CLASS_PATH.matcher(file.text()).find()))
        .ifPresent(it -> command.addAll(1, List.of(it.bootClassPath(), option(it.directory))));
    return command;
  }

  /** All programs without a script share an archive of the workbench's own jars. */
  private static Optional<NodeArchive> ofJava(List<String> command) {
    return Optional.ofNullable(System.getProperty("glomers.home"))
        .filter(any -> command.get(0).equals(ProgramProcess.JAVA.toString()))
        .filter(any -> command.stream().anyMatch(it -> it.endsWith(NodeClassPath.classPath())))
        .map(home -> Path.of(home, "workbench/commands/target").toAbsolutePath())
        .map(target -> new NodeArchive(target, List.copyOf(NodeClassPath.jars().values())));
  }

  /** Returns the archive that a project's script looks for; empty for any other file. */
  private static Optional<NodeArchive> ofScript(Path script) {
    try {
      Path project = script.toRealPath().getParent();
      Path lib = project.resolve("lib");
      boolean usesArchive =
          new JavaProject(project).hasLibrary() && Files.readString(script).contains(STAMP);
      List<Path> jars = NodeClassPath.jars().keySet().stream().map(lib::resolve).toList();
      return Optional.of(new NodeArchive(project.resolve("target"), jars))
          .filter(any -> usesArchive);
    } catch (IOException e) {
      return Optional.empty(); // it is not text, so it is not our script
    }
  }

  private boolean isCurrent() {
    try {
      return Files.readString(directory.resolve(STAMP)).equals(stamp(directory.resolve(FILE)));
    } catch (IOException e) {
      return false;
    }
  }

  /** The script reads the first two lines, and compares the stamp's time with that of Java. */
  private String stamp(Path archive) throws IOException {
    StringBuilder stamp = new StringBuilder(JAVA_COMMAND + "\n" + directory + "\n");
    for (Path file :
        Stream.concat(Stream.of(JAVA_COMMAND, ProgramProcess.JAVA, archive), jars.stream())
            .toList()) {
      stamp.append(Files.size(file) + " " + Files.getLastModifiedTime(file) + "\n");
    }
    return stamp.toString();
  }

  /** Makes the files in a directory of their own, so that no node sees half of one. */
  private void make() throws InterruptedException {
    try {
      Path work =
          TemporaryFiles.add(
              Files.createTempDirectory(Files.createDirectories(directory), "archive"));
      try {
        dump(work);
        Files.writeString(work.resolve(STAMP), stamp(work.resolve(FILE)));
        Files.setLastModifiedTime(work.resolve(STAMP), Files.getLastModifiedTime(JAVA_COMMAND));
        for (String name : List.of(FILE, STAMP)) {
          Files.move(work.resolve(name), directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        }
      } finally {
        TemporaryFiles.delete(work);
      }
    } catch (IOException e) {
      // The directory is read-only, or this JVM makes no archives. Nodes also start without one.
    }
  }

  /** Lists the classes that a node loads, and archives them. */
  private void dump(Path work) throws IOException, InterruptedException {
    Files.writeString(work.resolve("input"), NodeRehearsal.INPUT);
    String classPath = NodeClassPath.locationOf(NodeRehearsal.class).toString();
    java(work, "-XX:DumpLoadedClassList=loaded", "-cp", classPath, NodeRehearsal.class.getName());
    // The JDK's own list is archived, too, and its ids would clash with these.
    List<String> classes =
        Files.readAllLines(work.resolve("loaded")).stream()
            .filter(line -> !line.contains("glomers/workbench"))
            .map(line -> line.replaceFirst(" id: \\d+$", ""))
            .toList();
    Files.write(work.resolve("classes"), classes);
    java(work, "-Xshare:dump", "-XX:ExtraSharedClassListFile=classes", option(work));
  }

  private String bootClassPath() {
    return jars.stream()
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator, "-Xbootclasspath/a:", ""));
  }

  private static String option(Path directory) {
    return "-XX:SharedArchiveFile=" + directory.resolve(FILE);
  }

  private void java(Path work, String... arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of(ProgramProcess.JAVA.toString(), bootClassPath()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(work.toFile())
            .redirectInput(work.resolve("input").toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    builder
        .environment()
        .keySet()
        .removeIf(name -> name.matches("CLASSPATH|.*JAVA(_TOOL)?_OPTIONS"));
    Process process = builder.start();
    try {
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
        throw new IOException("Java failed: " + command);
      }
    } finally {
      process.destroyForcibly();
    }
  }
}
