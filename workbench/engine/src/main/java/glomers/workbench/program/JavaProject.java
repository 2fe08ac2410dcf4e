package glomers.workbench.program;

import static java.nio.file.FileVisitOption.FOLLOW_LINKS;

import glomers.workbench.text.FileError;
import glomers.workbench.text.Printable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * A directory with the source of a Java program: in {@code src/main/java}, as Maven and IDEs have
 * it, or else the files {@code *.java} in the directory itself. Immutable.
 *
 * @param directory the directory, as the user named it
 */
public record JavaProject(Path directory) {
  private static final String SOURCES = "src/main/java";
  private static final int BOOK_RELEASE = 25;

  /**
   * The project in a directory.
   *
   * @throws ProgramException if the directory does not exist, contains no Java source, or has a
   *     malformed POM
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
    try {
      project.parsePom();
    } catch (IOException e) {
      // It needs no POM.
    }
    return project;
  }

  /** The program's name: that of the directory. */
  public String name() {
    Path name = directory.toAbsolutePath().normalize().getFileName();
    return name == null ? "program" : Printable.of(name);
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
    return inPom("(.*/)?challenge").findFirst().map(XmlElement::value);
  }

  /** The Java release that Maven compiles it for, if its {@code pom.xml} names one. */
  Optional<Integer> release() {
    return releaseElement().map(it -> Integer.valueOf(it.value()));
  }

  private Optional<XmlElement> releaseElement() {
    return inPom("(.*/)?(maven\\.compiler\\.)?release")
        .filter(it -> it.value().matches("\\d{1,4}"))
        .findFirst();
  }

  /** Says which line keeps the program from using the Java of the book; empty if none does. */
  public Optional<String> releaseAdvice() {
    return releaseElement()
        .filter(it -> Integer.parseInt(it.value()) < BOOK_RELEASE)
        .map(it ->
            "%s:%s limits the program to Java %s. To use Java %s, as the book does, write %s there"
                .formatted(
                    directory.resolve("pom.xml"),
                    it.line(),
                    it.value(),
                    BOOK_RELEASE,
                    it.withContent("" + BOOK_RELEASE)));
  }

  /** Returns the POM's elements with these paths; none if there is no usable POM. */
  private Stream<XmlElement> inPom(String paths) {
    try {
      byte[] bytes = Files.readAllBytes(directory.resolve("pom.xml"));
      return XmlElement.parse(new String(bytes, pomEncoding())).all(paths);
    } catch (IOException | ProgramException e) {
      return Stream.empty(); // a malformed POM can't be loaded, and that error says why
    }
  }

  /**
   * Returns the encoding of the POM.
   *
   * @throws ProgramException if the POM is not well-formed
   */
  public Charset pomEncoding() throws IOException, ProgramException {
    Document pom = parsePom();
    // The parser detects the byte order of UTF-16, but takes any other encoding for UTF-8.
    boolean isDetected = pom.getXmlEncoding() == null || !pom.getInputEncoding().equals("UTF-8");
    return Charset.forName(isDetected ? pom.getInputEncoding() : pom.getXmlEncoding());
  }

  private Document parsePom() throws IOException, ProgramException {
    Path file = directory.resolve("pom.xml");
    try (InputStream in = Files.newInputStream(file)) {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      DocumentBuilder parser = factory.newDocumentBuilder();
      parser.setErrorHandler(new DefaultHandler()); // prints nothing
      return parser.parse(in);
    } catch (SAXParseException e) {
      throw new ProgramException(
          Files.size(file) == 0
              ? file + " is empty. Restore it, or copy the pom.xml of a new project"
              : "%s:%s is not valid XML. Correct it, and save it in the encoding that its first line names"
                  .formatted(file, e.getLineNumber()));
    } catch (SAXException | ParserConfigurationException e) {
      throw new IOException(e);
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
   * @throws NoSourceException if there are none
   * @throws ProgramException if the directory can't be read
   */
  public List<Path> files() throws ProgramException {
    Path sources = directory.resolve(SOURCES);
    List<Path> found = Files.isDirectory(sources) ? find(sources, Integer.MAX_VALUE) : List.of();
    if (found.isEmpty()) {
      found = find(directory, 1);
    }
    if (found.isEmpty()) {
      throw new NoSourceException(
          "there is no Java source in " + sources + " or directly in " + directory);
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
        .map(release ->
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
