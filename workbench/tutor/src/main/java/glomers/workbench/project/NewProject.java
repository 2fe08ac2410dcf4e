package glomers.workbench.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import glomers.workbench.program.JavaProject;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.ProgramCompiler;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.ProgramProcess;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SourceFile;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.text.FileError;
import glomers.workbench.text.Markup;
import glomers.workbench.text.Printable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Makes a project for a program of one's own: a directory with the program, a test, a {@code
 * pom.xml}, a script {@code node}, a {@code README.md} and a copy of the workbook's library. Its
 * templates are resources of this package.
 */
public final class NewProject {
  static final String CLASS = "broadcast.BroadcastNode";
  private static final Path LIBRARY = Path.of("lib");
  private static final Path POM = Path.of("pom.xml");

  /** What Git and macOS put into a directory that looks empty. */
  private static final String IGNORED_ENTRIES = "\\.git|\\.DS_Store|\\.localized|\\._.*";

  /** Also matches the hidden swap, undo and lock files of editors. */
  private static final String SKIPPED_FILES = IGNORED_ENTRIES + "|\\.(#.*|.*[.-]sw[a-p]|.*~)";

  private final Challenge challenge;
  private final Path directory;
  private final Path workbook;

  /**
   * @param challenge the name of one that has a task
   * @param directory where it is made; it must not exist or be empty
   * @param workbook the directory of the workbook
   */
  public NewProject(String challenge, Path directory, Path workbook) {
    this.challenge = Challenge.of(challenge).orElse(Challenge.NONE);
    this.directory = directory;
    this.workbook = workbook.toAbsolutePath().normalize();
  }

  /**
   * Makes the project with an unfinished program.
   *
   * @return the files, relative to the directory
   * @throws ProgramException if the directory is not empty or can't be written; no file that was
   *     there is changed
   */
  public List<Path> make() throws ProgramException {
    boolean alone = ScenarioBuilder.of(challenge).build().nodeCount() == 1;
    String others =
        alone ? "" : "    // TODO: send the value to the other nodes (see node.peers())\n";
    String source =
        Template.named("BroadcastNode.java")
            .fill(Map.of("task", task(challenge), "others", others));
    return write(CLASS, CLASS, Map.of(JavaProject.source(CLASS), source), Optional.empty());
  }

  /**
   * Makes the project with a copy of another project's program. If that project has its own
   * library, its POM and the user's files in {@code src} and {@code lib} are copied, too.
   *
   * @return the files, relative to the directory
   * @throws ProgramException as for {@link #make}, or if the other program can't be compiled and
   *     run as a process
   */
  public List<Path> makeFrom(JavaProject other) throws ProgramException {
    LoadedProgram program = ProgramCompiler.load(other, other.directory().toString());
    String main = ProgramProcess.mainClass(program);
    Map<Path, String> sources = new LinkedHashMap<>();
    for (SourceFile source : other.read()) {
      sources.put(other.relative(source.path()), withThisChallenge(source.text()));
    }
    return write(
        program.topLevelClass(), main, sources, Optional.of(other).filter(JavaProject::hasLibrary));
  }

  /** Like {@link #make}, but starts from a copy of one of our programs. */
  public List<Path> makeFrom(OurProgram ours) throws ProgramException {
    return write(CLASS, CLASS, OurSource.of(ours, workbook, task(challenge)), Optional.empty());
  }

  /**
   * Returns a notice that lists the user's files in {@code src} and {@code lib} that {@link
   * #makeFrom} does not copy; empty if there are none. Hidden files are not listed.
   */
  public static Optional<String> leftBehind(JavaProject other) throws ProgramException {
    List<Path> copied = other.hasLibrary() ? copiedFiles(other) : other.files();
    return usersFiles(other)
        .filter(file -> !copied.contains(file) && !JavaProject.isHidden(file))
        .map(file -> "\n  " + other.directory().relativize(file))
        .reduce(String::concat)
        .map(names -> Printable.of("not copied from " + other.directory() + ":" + names));
  }

  /** Returns the files in {@code src}, and those that the user added to {@code lib}. */
  private static Stream<Path> usersFiles(JavaProject project) throws ProgramException {
    Path lib = project.directory().resolve(LIBRARY);
    Stream<Path> added =
        project.below("lib").stream().filter(file -> !Library.owns(lib.relativize(file)));
    return Stream.concat(project.below("src").stream(), added)
        .filter(file -> !file.getFileName().toString().matches(SKIPPED_FILES));
  }

  private static List<Path> copiedFiles(JavaProject original) throws ProgramException {
    return usersFiles(original).filter(Files::isRegularFile).filter(Files::isReadable).toList();
  }

  /** Copies the user's files to the draft, and returns them, relative to the directory. */
  private List<Path> copyUsersFiles(JavaProject original, Path draft)
      throws IOException, ProgramException {
    List<Path> names =
        copiedFiles(original).stream().map(original.directory()::relativize).toList();
    for (Path name : names) {
      Path file = original.directory().resolve(name);
      Path copy = draft.resolve(name);
      Files.createDirectories(copy.getParent());
      Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
      copy.toFile().setWritable(true);
      if (name.toString().endsWith(".java")) {
        // ISO 8859-1 preserves every byte, whatever the file's real encoding is.
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        Files.writeString(copy, withThisChallenge(text), StandardCharsets.ISO_8859_1);
      }
    }
    return names;
  }

  /** A program of an earlier challenge, whose first comment describes this one. */
  private String withThisChallenge(String source) {
    String text = source;
    for (Challenge other : Challenge.withTask()) {
      String old = task(other);
      text = text.replace(old, task(challenge));
      text = text.replace(old.replace("\n", "\r\n"), task(challenge).replace("\n", "\r\n"));
    }
    return text;
  }

  /** What a program must do, as lines of a comment of at most 100 letters. */
  private static String task(Challenge challenge) {
    return "Challenge %s: %s"
        .formatted(challenge.id(), challenge.task())
        .replaceAll("(.{1,97})( |$)", " * $1\n");
  }

  /**
   * Writes the project. The tests and the POM are those of {@code original}, or else the templates.
   */
  private List<Path> write(
      String className, String mainClass, Map<Path, String> sources, Optional<JavaProject> original)
      throws ProgramException {
    requireEmpty();
    Library library = Library.of(workbook);
    Map<String, String> values = values(className, library);
    // A copied file need not be in the directory of its package.
    sources.keySet().stream()
        .filter(file -> !sources.containsKey(JavaProject.source(className)))
        .filter(file -> file.endsWith(JavaProject.source(className).getFileName()))
        .forEach(file -> values.put("source", file.toString()));
    Map<String, String> forXml = mapped(values, Markup::escape);
    Map<Path, byte[]> files = new LinkedHashMap<>();
    sources.forEach((file, text) -> files.put(file, text.getBytes(UTF_8)));
    if (original.isPresent()) {
      Pom pom = Pom.of(original.get());
      String text = library.withVersion(CopiedPom.adapt(pom.text(), forXml));
      files.put(POM, pom.encode(Library.withUrl(text, directory)));
    } else {
      files.put(
          Path.of("src", "test", "java").resolve(className.replace('.', '/') + "Test.java"),
          fill("Test.java", values));
      files.put(
          POM, Library.withUrl(Template.named("pom.xml").fill(forXml), directory).getBytes(UTF_8));
    }
    files.put(Path.of("node"), fill("node", Map.of("class", RepeatCommand.quoted(mainClass))));
    files.put(Path.of("README.md"), fill("README.md", values));
    files.put(Path.of(".gitignore"), fill("gitignore", values));
    try (Draft draft = Draft.of(directory)) {
      for (Map.Entry<Path, byte[]> file : files.entrySet()) {
        Path path = draft.path().resolve(file.getKey());
        Files.createDirectories(path.getParent());
        Files.write(path, file.getValue());
      }
      Files.setPosixFilePermissions(
          draft.path().resolve("node"), PosixFilePermissions.fromString("rwxr-xr-x"));
      library.write(draft.path());
      List<Path> copied =
          original.isPresent() ? copyUsersFiles(original.get(), draft.path()) : List.of();
      draft.publish();
      return Stream.of(copied, files.keySet(), List.of(Library.MAVEN_CONFIG, LIBRARY))
          .flatMap(Collection::stream)
          .distinct()
          .toList();
    } catch (IOException e) {
      throw new ProgramException(directory + " can't be written: " + FileError.text(e));
    }
  }

  /** The word that starts the workbook from any directory. */
  private String launcher() {
    String typed = RepeatCommand.launcher();
    return typed.contains("/")
        ? workbook.resolve(Library.isClone(workbook) ? "glomers" : "bin/glomers").toString()
        : typed;
  }

  private void requireEmpty() throws ProgramException {
    if (Files.exists(directory) && !Files.isDirectory(directory)) {
      throw new ProgramException(directory + " is a file, not a directory");
    }
    if (new JavaProject(directory).challenge().isPresent()) {
      throw new ProgramException(
          "the project "
              + directory
              + " already exists. To continue with it, run: "
              + RepeatCommand.of(List.of("learn", RepeatCommand.word(directory)), List.of()));
    }
    try (Stream<Path> entries =
        Files.exists(directory) ? Files.list(directory) : Stream.<Path>empty()) {
      Optional<Path> entry =
          entries
              .filter(path ->
                  !path.getFileName().toString().matches(IGNORED_ENTRIES + "|" + Draft.NAME))
              .sorted()
              .findFirst();
      if (entry.isPresent()) {
        throw new ProgramException(
            directory
                + " is not empty: it contains "
                + entry.get().getFileName()
                + ". Choose a new or empty directory");
      }
    } catch (IOException e) {
      throw new ProgramException(directory + " can't be read: " + FileError.text(e));
    }
  }

  private Map<String, String> values(String className, Library library) {
    int dot = className.lastIndexOf('.');
    Map<String, String> values = new LinkedHashMap<>();
    values.put("challenge", challenge.id());
    values.put("real", (challenge.isOwn() ? Challenge.DEFAULT : challenge).id());
    values.put("constant", challenge.name());
    values.put("glomers", launcher());
    values.put("command", RepeatCommand.quoted(launcher()));
    values.put("version", library.version());
    values.put("artifact", new JavaProject(directory).name().replaceAll("[^A-Za-z0-9_.-]", "-"));
    values.put("class", className);
    values.put("simpleClass", className.substring(dot + 1));
    values.put("packageLine", dot < 0 ? "" : "package " + className.substring(0, dot) + ";\n\n");
    values.put("source", JavaProject.source(className).toString());
    values.put("nextStep", nextStep());
    return values;
  }

  private String nextStep() {
    return challenge.next().stream()
        .findFirst()
        .map(next ->
            "\nTo start the next challenge with a copy of this program, run `%s new %s ../my-%2$s --from .`\n"
                .formatted(RepeatCommand.quoted(launcher()), next.id()))
        .orElse("");
  }

  private static Map<String, String> mapped(
      Map<String, String> values, UnaryOperator<String> change) {
    Map<String, String> mapped = new LinkedHashMap<>();
    values.forEach((name, value) -> mapped.put(name, change.apply(value)));
    return mapped;
  }

  private static byte[] fill(String template, Map<String, String> values) {
    return Template.named(template).fill(values).getBytes(UTF_8);
  }
}
