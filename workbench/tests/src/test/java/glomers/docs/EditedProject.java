package glomers.docs;

import glomers.workbench.program.RepeatCommand;
import java.util.stream.Collectors;

/**
 * The project that a section of a page makes, and edits with blocks of the kind {@code diff
 * project}.
 */
final class EditedProject {
  private static final String MAKES_PROJECT = "./glomers new ";

  private EditedProject() {}

  /**
   * Returns shell commands that make and edit the project, as the section does before this block.
   */
  static String commandsBefore(Fence fence) {
    StringBuilder commands = new StringBuilder();
    String project = "";
    for (Fence block : Fence.of(fence.page())) {
      if (block.line() < fence.line() && block.section().equals(fence.section())) {
        for (String line : block.text().lines().map(it -> it.replaceFirst("^\\$ ", "")).toList()) {
          if (line.startsWith(MAKES_PROJECT)) {
            commands.append(line).append(" >/dev/null\n");
            project = line.split(" ", -1)[3];
          }
        }
        if (block.info().equals("diff project")) {
          commands.append(edit(project, block));
        }
      }
    }
    return commands.toString();
  }

  /** Returns a shell word for the path of a project's program. */
  static String source(String project) {
    return "\"$(find " + project + "/src/main -name BroadcastNode.java)\"";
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

  /** The commands fail unless the program has the lines that the diff expects. */
  private static String edit(String project, Fence diff) {
    return """
    file=%s old=%s new=%s
    source=$(<"$file") && [[ $source == *"$old"* ]] || { echo "$file lacks $old"; exit 1; }
    echo "${source%%%%"$old"*}$new${source#*"$old"}" >"$file"
    """
        .formatted(
            source(project), RepeatCommand.quoted(before(diff)), RepeatCommand.quoted(after(diff)));
  }
}
