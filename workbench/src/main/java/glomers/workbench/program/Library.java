package glomers.workbench.program;

import com.fasterxml.jackson.annotation.JsonProperty;
import glomers.common.node.Node;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDateTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/**
 * The jars that a user's project depends on: {@code common}, its libraries, and {@code workbench}
 * for tests. Each project gets its own copy, so that it is self-contained. Immutable.
 *
 * @param version the Maven version of {@code common} and {@code workbench}
 * @param jars the contents of the {@code common} and {@code workbench} jars, by module name
 * @param sources a jar with the source code of {@code common} for IDEs, if available
 */
record Library(String version, Map<String, byte[]> jars, Optional<byte[]> sources) {
  /** The jars that a node process needs. Each jar is located through one of its classes. */
  private static final SortedMap<String, Class<?>> RUNTIME_JARS =
      new TreeMap<>(
          Map.of(
              "common.jar",
              Node.class,
              "jackson-annotations.jar",
              JsonProperty.class,
              "jackson-core.jar",
              JsonParser.class,
              "jackson-databind.jar",
              JsonNode.class));

  private static final Pattern VERSION =
      Pattern.compile("<artifactId>workbench</artifactId>\\s*<version>([^<]+)");

  private static final Pattern DEPENDENCY = Pattern.compile("(?s)<dependency>.*?</dependency>");

  /**
   * Creates the library from the classes of the running workbench.
   *
   * @param workbook the workbook's root directory
   * @param isSnapshot whether the classes can change without a new version number, as in a Git
   *     clone. If so, a content hash is appended to the version, because Maven caches each version.
   */
  static Library of(Path workbook, boolean isSnapshot) throws IOException {
    Map<String, byte[]> jars =
        new TreeMap<>(Map.of("common", jar(common()), "workbench", jar(locationOf(Library.class))));
    Matcher version = VERSION.matcher(pom("workbench"));
    if (!version.find()) {
      throw new IllegalStateException("the workbench's POM names no version");
    }
    Path code = workbook.resolve("common/src/main/java");
    return new Library(
        version.group(1) + (isSnapshot ? "-" + hash(jars.values()) : ""),
        jars,
        Files.isDirectory(code) ? Optional.of(jar(code)) : Optional.empty());
  }

  /** Returns the location of the {@code common} module: a jar or a directory of classes. */
  static Path common() {
    return locationOf(Node.class);
  }

  /** The class path of {@code common} and its libraries. */
  static String classPath() {
    return RUNTIME_JARS.values().stream()
        .map(type -> locationOf(type).toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Writes the runtime jars, the JVM options and a Maven repository to a directory. */
  void write(Path directory) throws IOException {
    Files.createDirectories(directory);
    for (Map.Entry<String, Class<?>> jar : RUNTIME_JARS.entrySet()) {
      Files.write(directory.resolve(jar.getKey()), jar(locationOf(jar.getValue())));
    }
    Files.writeString(directory.resolve("hotspot.options"), ProgramProcess.HOTSPOT_OPTIONS);
    for (Map.Entry<String, byte[]> module : jars.entrySet()) {
      String name = module.getKey() + "-" + version;
      Path home = repository(directory, module.getKey());
      Files.createDirectories(home);
      Files.write(home.resolve(name + ".jar"), module.getValue());
      Files.writeString(home.resolve(name + ".pom"), withVersion(pom(module.getKey())));
    }
    if (sources.isPresent()) {
      Path jar = repository(directory, "common").resolve("common-" + version + "-sources.jar");
      Files.write(jar, sources.get());
    }
  }

  /** Whether a path, relative to {@code lib}, belongs to any version of the library. */
  static boolean owns(Path file) {
    return file.startsWith("glomers")
        || file.toString().equals("hotspot.options")
        || RUNTIME_JARS.containsKey(file.toString());
  }

  private Path repository(Path directory, String module) {
    return directory.resolve("glomers").resolve(module).resolve(version);
  }

  /** Returns the POM with {@code common} and {@code workbench} set to this library's version. */
  String withVersion(String pom) {
    return DEPENDENCY
        .matcher(pom)
        .replaceAll(found -> Matcher.quoteReplacement(updated(found.group())));
  }

  private String updated(String dependency) {
    boolean isOurs =
        dependency.contains(">glomers</groupId>")
            && jars.keySet().stream()
                .anyMatch(it -> dependency.contains(">" + it + "</artifactId>"));
    return isOurs ? dependency.replaceAll("<version>[^<]+", "<version>" + version) : dependency;
  }

  private static Path locationOf(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the location of " + type + " is no path", e);
    }
  }

  private static String pom(String module) throws IOException {
    String name = "/META-INF/maven/glomers/" + module + "/pom.xml";
    try (InputStream in = Library.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IOException(name + " is not on the class path: build the workbench with Maven");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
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
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      contents.forEach(digest::update);
      return HexFormat.of().formatHex(digest.digest(), 0, 4);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
