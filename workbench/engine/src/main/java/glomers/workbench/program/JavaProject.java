package glomers.workbench.program;

import static java.nio.file.FileVisitOption.FOLLOW_LINKS;

import glomers.workbench.text.FileError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A directory with the source of a Java program: in {@code src/main/java}, as Maven and IDEs have
 * it, or else the files {@code *.java} in the directory itself. Immutable.
 *
 * @param directory the directory, as the user named it
 */
public record JavaProject(Path directory) {
  /** How the error about a directory without Java files begins. */
  public static final String NO_SOURCE = "there is no Java source in ";

  private static final String SOURCES = "src/main/java";

  /**
   * The project in a directory.
   *
   * @throws ProgramException if the directory does not exist or contains no Java source
   */
  public static JavaProject of(Path directory) throws ProgramException {
    if (Files.notExists(directory)) {
      throw new ProgramException(directory + " does not exist");
    }
    if (!Files.isDirectory(directory)) {
      throw new ProgramException(
          directory + " is a file: specify the directory that contains the program's source");
    }
    JavaProject project = new JavaProject(directory);
    project.files();
    return project;
  }

  /** The program's name: that of the directory. */
  public String name() {
    Path name = directory.toAbsolutePath().normalize().getFileName();
    return name == null ? "program" : name.toString();
  }

  /** The file of a class, relative to a project's directory. */
  public static Path source(String className) {
    return Path.of(SOURCES).resolve(className.replace('.', '/') + ".java");
  }

  /** The place of a source file in a project with {@code src/main/java}, relative to it. */
  public Path relative(Path file) {
    Path sources = directory.resolve(SOURCES);
    return file.startsWith(sources)
        ? directory.relativize(file)
        : Path.of(SOURCES).resolve(file.getFileName());
  }

  /**
   * The challenge that the program is for, such as {@code 3a}: the property {@code challenge} of
   * its {@code pom.xml}. Empty if there is none.
   */
  public Optional<String> challenge() {
    return inPom("<challenge>\\s*(\\w+)\\s*</challenge>");
  }

  /** The Java release that Maven compiles it for, if its {@code pom.xml} names one. */
  Optional<Integer> release() {
    return inPom("<(?:maven\\.compiler\\.)?release>\\s*(\\d{1,4})\\s*</").map(Integer::valueOf);
  }

  private Optional<String> inPom(String pattern) {
    try {
      // The patterns are ASCII, and ISO 8859-1 accepts any other byte.
      String pom = Files.readString(directory.resolve("pom.xml"), StandardCharsets.ISO_8859_1);
      return Pattern.compile(pattern)
          .matcher(pom.replaceAll("(?s)<!--.*?-->", ""))
          .results()
          .map(found -> found.group(1))
          .findFirst();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Where the compiled classes are, as for Maven: {@code target/classes}. */
  public Path classes() {
    return directory.resolve("target").resolve("classes");
  }

  /**
   * The names of the source files, sorted. Hidden files are left out. So is a {@code
   * module-info.java}: the program is compiled on the class path.
   *
   * @throws ProgramException if the directory can't be read or there are none
   */
  public List<Path> files() throws ProgramException {
    Path sources = directory.resolve(SOURCES);
    List<Path> found = Files.isDirectory(sources) ? find(sources, Integer.MAX_VALUE) : List.of();
    if (found.isEmpty()) {
      found = find(directory, 1);
    }
    if (found.isEmpty()) {
      throw new ProgramException(NO_SOURCE + sources + " or directly in " + directory);
    }
    return found;
  }

  /**
   * Reads the source files.
   *
   * @throws ProgramException if a file can't be read
   */
  public List<SourceFile> read() throws ProgramException {
    List<SourceFile> sources = new ArrayList<>();
    for (Path file : files()) {
      try {
        String text = Files.readString(file);
        if (text.startsWith("\uFEFF")) { // the compiler would only call it an illegal character
          throw new IOException("Maven rejects its byte order mark. Save it as plain UTF-8");
        }
        sources.add(new SourceFile(file, text));
      } catch (IOException e) {
        throw new ProgramException(file + " can't be read: " + FileError.text(e));
      }
    }
    return List.copyOf(sources);
  }

  /** The name of the test class that has a method; empty if no readable one has it. */
  public Optional<String> testWith(String method) {
    try {
      for (Path file : find(directory.resolve("src/test/java"), Integer.MAX_VALUE)) {
        if (Files.readString(file).contains("void " + method + "(")) {
          return Optional.of(file.getFileName().toString().replace(".java", ""));
        }
      }
    } catch (IOException | ProgramException e) {
      // It has no tests.
    }
    return Optional.empty();
  }

  /** Why Maven does not compile a program that the workbench compiles; empty if it does. */
  public Optional<String> problemForMaven() {
    int java = Runtime.version().feature();
    return release()
        .filter(release -> release > java)
        .map(
            release ->
                "pom.xml requires Java %s, but you are running Java %s. To build with Maven, lower maven.compiler.release"
                    .formatted(release, java));
  }

  /** Whether it has a POM and its own copy of the workbench's library. */
  public boolean hasLibrary() {
    return Files.isRegularFile(directory.resolve("pom.xml"))
        && Files.isDirectory(directory.resolve("lib/glomers"));
  }

  /** Returns all files and broken links below a subdirectory, sorted. Links are followed. */
  public List<Path> below(String subdirectory) throws ProgramException {
    Path root = directory.resolve(subdirectory);
    try (Stream<Path> files =
        Files.isDirectory(root) ? Files.walk(root, FOLLOW_LINKS) : Stream.empty()) {
      return files.filter(file -> !Files.isDirectory(file)).sorted().toList();
    } catch (IOException | UncheckedIOException e) {
      throw new ProgramException(root + " can't be read: " + e.getMessage());
    }
  }

  public static boolean isHidden(Path file) {
    return file.getFileName().toString().startsWith(".");
  }

  private static List<Path> find(Path directory, int depth) throws ProgramException {
    try (Stream<Path> files = Files.walk(directory, depth)) {
      return files
          .filter(file -> file.toString().endsWith(".java") && Files.isRegularFile(file))
          .filter(file -> !file.endsWith("module-info.java") && !isHidden(file))
          .sorted()
          .toList();
    } catch (IOException | UncheckedIOException e) {
      throw new ProgramException(directory + " can't be read: " + e.getMessage());
    }
  }
}
