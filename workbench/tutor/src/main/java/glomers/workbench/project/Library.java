package glomers.workbench.project;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import glomers.workbench.program.NodeClassPath;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.XmlElement;
import glomers.workbench.text.Markup;
import glomers.workbench.text.WholeFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The jars that a user's project depends on: {@code common}, its libraries, and the workbench's
 * modules for tests. Each project gets its own copy, so that it is self-contained. Immutable.
 *
 * @param version the Maven version of the modules
 * @param jars the contents of the modules' jars, by module name
 * @param sources a jar with the source code of {@code common} for IDEs, if available
 */
record Library(String version, Map<String, byte[]> jars, Optional<byte[]> sources) {
  /** The file with Maven's options, relative to a project. */
  static final Path MAVEN_CONFIG = Path.of(".mvn", "maven.config");

  /** Lets `mvn -o` read the repository in the project. */
  private static final String OFFLINE = "-Daether.offline.protocols=file";

  /** Matches that option in a learner's file. Its group is the list of protocols. */
  private static final Pattern PROTOCOLS =
      Pattern.compile("(?m)^[^#\n]*aether\\.offline\\.protocols=(\\S*)");

  private static final List<String> MODULES =
      List.of("common", "workbench-engine", "workbench-explain", "workbench-tutor", "workbench");

  private static final Pattern VERSION =
      Pattern.compile("<artifactId>workbench</artifactId>\\s*<version>([^<]+)");

  private static final Pattern OUR_URL =
      Pattern.compile(
          "(file://(\\$\\{project\\.basedir}|localhost/.*%25.*)/|\\$\\{project\\.baseUri})lib");

  /**
   * Creates the library from the classes of the running workbench. In a clone, they can change
   * without a new version number. There, a hash of them is appended to the version, because Maven
   * caches each version.
   *
   * @param workbook the workbook's root directory
   */
  static Library of(Path workbook) throws ProgramException {
    try {
      Map<String, byte[]> jars = new TreeMap<>();
      for (String module : MODULES) {
        jars.put(module, jar(locationOf(module)));
      }
      String version =
          VERSION.matcher(pom("workbench")).results().findFirst().orElseThrow().group(1);
      Path code = workbook.resolve("common/src/main/java");
      return new Library(
          version + (isClone(workbook) ? "-" + hash(jars.values()) : ""),
          jars,
          Files.isDirectory(code) ? Optional.of(jar(code)) : Optional.empty());
    } catch (IOException e) {
      throw new ProgramException("the workbench's library can't be read: " + e.getMessage());
    }
  }

  static boolean isClone(Path workbook) {
    return Files.exists(workbook.resolve("pom.xml"));
  }

  /** Writes the runtime jars and a Maven repository to a project's {@code lib}. */
  void write(Path project) throws IOException {
    Path config = project.resolve(MAVEN_CONFIG);
    Files.createDirectories(config.getParent());
    // ISO 8859-1 preserves every byte, whatever the file's real encoding is.
    String options = Files.exists(config) ? Files.readString(config, ISO_8859_1) : "";
    WholeFile.update(config, withOfflineOption(options).getBytes(ISO_8859_1));
    Path directory = Files.createDirectories(project.resolve("lib"));
    for (Map.Entry<String, Path> jar : NodeClassPath.jars().entrySet()) {
      WholeFile.update(directory.resolve(jar.getKey()), jar(jar.getValue()));
    }
    for (Map.Entry<String, byte[]> module : jars.entrySet()) {
      String name = module.getKey() + "-" + version;
      Path home = repository(directory, module.getKey());
      Files.createDirectories(home);
      WholeFile.update(home.resolve(name + ".jar"), module.getValue());
      WholeFile.update(
          home.resolve(name + ".pom"), withVersion(pom(module.getKey())).getBytes(UTF_8));
    }
    if (sources.isPresent()) {
      Path jar = repository(directory, "common").resolve("common-" + version + "-sources.jar");
      WholeFile.update(jar, sources.get());
    }
  }

  /** Returns Maven's options with {@link #OFFLINE}, keeping the protocols that they list. */
  private static String withOfflineOption(String options) {
    Matcher own = PROTOCOLS.matcher(options);
    if (own.find()) {
      // A value with quotes or a property is not ours to edit.
      return own.replaceAll(
          it -> it.group(1).matches("(?!(.*,)?file(,|$))[\\w,+-]+") ? "$0,file" : "$0");
    }
    String lineEnd = options.contains("\r\n") ? "\r\n" : "\n";
    boolean isUnfinished = !options.isEmpty() && !options.endsWith("\n");
    return options + (isUnfinished ? lineEnd : "") + OFFLINE + lineEnd;
  }

  /** Whether a path, relative to {@code lib}, belongs to any version of the library. */
  static boolean owns(Path file) {
    return file.startsWith("glomers") || NodeClassPath.jars().containsKey(file.toString());
  }

  private Path repository(Path directory, String module) {
    return directory.resolve("glomers").resolve(module).resolve(version);
  }

  /** Returns the POM with our modules set to this library's version, and to no other jars. */
  String withVersion(String pom) {
    return XmlElement.edit(pom, ".*/dependency", this::updated);
  }

  /**
   * Returns the POM with a URL for {@code lib} that Maven can read in this directory. Maven decodes
   * each percent sign in it, and as Latin-1. So no property is right for a path that has both a
   * percent sign and letters beyond ASCII.
   */
  static String withUrl(String pom, Path project) {
    String path = project.toAbsolutePath().normalize().toString();
    String url = "file://${project.basedir}/lib";
    if (path.contains("%")) {
      String literal = "file://localhost" + Markup.escape(path.replace("%", "%25")) + "/lib";
      url = path.matches("\\p{ASCII}*") ? "${project.baseUri}lib" : literal;
    }
    String right = url;
    return XmlElement.edit(
        pom,
        ".*/url",
        it -> OUR_URL.matcher(it.value()).matches() ? it.withContent(right) : it.xml());
  }

  private String updated(XmlElement dependency) {
    String module = dependency.child("artifactId").orElse("");
    if (!dependency.child("groupId").orElse("").equals("glomers") || !jars.containsKey(module)) {
      return dependency.xml();
    }
    String scope = module.equals("common") ? "compile" : "test";
    return dependency.edited(
        ".*/dependency/[^/]+",
        it ->
            switch (it.name()) {
              case "version" -> it.withContent(version);
              case "systemPath" -> "";
              case "scope" -> it.value().equals("system") ? it.withContent(scope) : it.xml();
              default -> it.xml();
            });
  }

  /** Returns a module's jar or directory of classes. Its POM is there, five levels down. */
  private static Path locationOf(String module) throws IOException {
    URL pom = pomUrl(module);
    try {
      return pom.openConnection() instanceof JarURLConnection jar
          ? Path.of(jar.getJarFileURL().toURI())
          : Path.of(pom.toURI()).resolve("../../../../..").normalize();
    } catch (URISyntaxException e) {
      throw new IOException(e);
    }
  }

  private static URL pomUrl(String module) throws IOException {
    String name = "/META-INF/maven/glomers/" + module + "/pom.xml";
    URL url = Library.class.getResource(name);
    if (url == null) {
      throw new IOException(name + " is not on the class path. Build the workbench with Maven");
    }
    return url;
  }

  private static String pom(String module) throws IOException {
    try (InputStream in = pomUrl(module).openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  /** Reads a jar file, or packs a directory into a reproducible jar. */
  private static byte[] jar(Path location) throws IOException {
    if (!Files.isDirectory(location)) {
      return Files.readAllBytes(location);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream out = new ZipOutputStream(bytes);
        Stream<Path> walked = Files.walk(location)) {
      List<Path> files = walked.filter(Files::isRegularFile).sorted().toList();
      for (Path file : files) {
        ZipEntry entry = new ZipEntry(location.relativize(file).toString());
        entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
        out.putNextEntry(entry);
        Files.copy(file, out);
      }
    }
    return bytes.toByteArray();
  }

  private static String hash(Iterable<byte[]> contents) {
    CRC32C sum = new CRC32C();
    contents.forEach(sum::update);
    return HexFormat.of().toHexDigits((int) sum.getValue());
  }
}
