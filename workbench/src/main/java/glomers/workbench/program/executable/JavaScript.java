package glomers.workbench.program.executable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tells JavaScript that a compiler wrote from what people wrote, such as TypeScript. */
final class JavaScript {
  private static final Pattern NAME = Pattern.compile("(.+)\\.[cm]?js");
  private static final List<String> TYPED = List.of(".ts", ".tsx", ".mts", ".cts");

  private JavaScript() {}

  static boolean is(Path file) {
    return NAME.matcher(file.getFileName().toString()).matches();
  }

  /** Whether a compiler wrote a file, as those beside it show: its source, or its source map. */
  static boolean isGenerated(Path file) {
    String stem = NAME.matcher(file.getFileName().toString()).replaceFirst("$1");
    return is(file)
        && (Files.exists(map(file))
            || TYPED.stream().anyMatch(ending -> Files.exists(file.resolveSibling(stem + ending))));
  }

  /** Whether a compiler writes to a directory: all files of a project with types are elsewhere. */
  static boolean isOutput(Path directory, List<Path> project) {
    List<Path> typed = project.stream().filter(JavaScript::isTyped).toList();
    return !typed.isEmpty() && typed.stream().noneMatch(file -> file.startsWith(directory));
  }

  static boolean isTyped(Path file) {
    return TYPED.stream().anyMatch(file.toString()::endsWith);
  }

  private static Path map(Path script) {
    return script.resolveSibling(script.getFileName() + ".map");
  }

  /** The files from which a compiler made a script, as its source map says; none without a map. */
  static List<Path> sources(Path script) {
    Path file = map(script);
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
      return List.of(); // there is none, or it is being written
    }
  }
}
