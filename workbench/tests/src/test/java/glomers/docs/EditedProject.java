package glomers.docs;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The project that a section of a page makes, and edits with blocks of the kind {@code diff
 * project}.
 */
final class EditedProject {
  private static final String MAKES_PROJECT = "./glomers new ";

  private EditedProject() {}

  /**
   * Makes and edits the projects, as the section does before a line of one of its blocks.
   *
   * @param lines how many lines of {@code fence} itself count
   */
  static void make(Fence fence, int lines, Path directory) throws Exception {
    String project = "";
    for (Fence block : Fence.of(fence.page())) {
      if (block.line() <= fence.line() && block.section().equals(fence.section())) {
        long counted = block.line() < fence.line() ? Long.MAX_VALUE : lines;
        for (String line : block.text().lines().limit(counted).toList()) {
          String command = line.replaceFirst("^\\$ ", "");
          if (command.startsWith(MAKES_PROJECT)) {
            CommandRun.typed(
                directory, command); // fails if it copies a project of the reader's own
            project = command.split(" ", -1)[3];
          }
        }
        if (block.info().equals("diff project")) {
          edit(source(directory.resolve(project)), block);
        }
      }
    }
  }

  /** Returns the file of a project's program. */
  static Path source(Path project) throws IOException {
    try (Stream<Path> files = Files.walk(project.resolve("src/main"))) {
      return files.filter(file -> file.endsWith("BroadcastNode.java")).findFirst().orElseThrow();
    }
  }

  /** Returns the lines that a diff expects to find. */
  static String before(Fence diff) {
    return linesWithout("+", diff);
  }

  /** Returns the lines that a diff leaves in their place. */
  static String after(Fence diff) {
    return linesWithout("-", diff);
  }

  private static String linesWithout(String sign, Fence diff) {
    return diff.text()
        .lines()
        .filter(line -> !line.startsWith(sign))
        .map(line -> line.substring(1) + "\n")
        .collect(Collectors.joining());
  }

  private static void edit(Path file, Fence diff) throws IOException {
    String source = Files.readString(file);
    assertThat(source).as(diff.place(0)).contains(before(diff));
    Files.writeString(
        file,
        source.replaceFirst(Pattern.quote(before(diff)), Matcher.quoteReplacement(after(diff))));
  }
}
