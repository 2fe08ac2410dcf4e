package glomers.workbench.program.executable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Distinguishes hand-written JavaScript from the output of a compiler such as TypeScript's. */
final class JavaScript {
  private static final Pattern NAME = Pattern.compile("(.+)\\.[cm]?js");
  private static final List<String> TYPESCRIPT_EXTENSIONS = List.of(".ts", ".tsx", ".mts", ".cts");

  private JavaScript() {}

  static boolean isJavaScript(Path file) {
    return NAME.matcher(file.getFileName().toString()).matches();
  }

  /** Whether a file is generated JavaScript: it has a matching source map or TypeScript file. */
  static boolean isGenerated(Path file) {
    String stem = NAME.matcher(file.getFileName().toString()).replaceFirst("$1");
    return isJavaScript(file)
        && (Files.exists(sourceMap(file))
            || TYPESCRIPT_EXTENSIONS.stream()
                .anyMatch(extension -> Files.exists(file.resolveSibling(stem + extension))));
  }

  /**
   * Whether a directory appears to hold compiler output: the project has TypeScript files, but none
   * of them is in this directory.
   */
  static boolean isOutput(Path directory, List<Path> project) {
    List<Path> typeScript = project.stream().filter(JavaScript::isTypeScript).toList();
    return !typeScript.isEmpty()
        && typeScript.stream().noneMatch(file -> file.startsWith(directory));
  }

  static boolean isTypeScript(Path file) {
    return TYPESCRIPT_EXTENSIONS.stream().anyMatch(file.toString()::endsWith);
  }

  private static Path sourceMap(Path script) {
    return script.resolveSibling(script.getFileName() + ".map");
  }

  /** Returns the source files listed in a script's source map, or none if it has no map. */
  static List<Path> sources(Path script) {
    Path file = sourceMap(script);
    try {
      JsonNode map = JsonMapper.shared().readTree(Files.readString(file));
      Path root = file.resolveSibling(map.path("sourceRoot").asString(""));
      return map.path("sources")
          .valueStream()
          .map(source -> root.resolve(source.asString("")).normalize())
          .filter(source -> !source.toString().contains("node_modules"))
          .filter(Files::isRegularFile)
          .toList();
    } catch (IOException | JacksonException e) {
      return List.of(); // the source map is missing or incomplete, so the sources are unknown
    }
  }
}
