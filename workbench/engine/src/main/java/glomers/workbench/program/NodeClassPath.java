package glomers.workbench.program;

import com.fasterxml.jackson.annotation.JsonProperty;
import glomers.common.node.Node;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/** Finds {@code common} and its libraries, which a node needs to compile and to run. */
public final class NodeClassPath {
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

  private NodeClassPath() {}

  /** Returns the location of each jar, by the name that it has in a project's {@code lib}. */
  public static SortedMap<String, Path> jars() {
    SortedMap<String, Path> jars = new TreeMap<>();
    RUNTIME_JARS.forEach((name, type) -> jars.put(name, locationOf(type)));
    return jars;
  }

  /** Returns the location of the {@code common} module: a jar or a directory of classes. */
  static Path common() {
    return locationOf(Node.class);
  }

  /** The class path of {@code common} and its libraries. */
  public static String classPath() {
    return RUNTIME_JARS.values().stream()
        .map(type -> locationOf(type).toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Returns the jar or the directory from which a class was loaded. */
  public static Path locationOf(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the location of " + type + " is not a path", e);
    }
  }
}
