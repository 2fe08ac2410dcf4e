package glomers.workbench.project;

import glomers.workbench.program.JavaProject;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.ProgramCompiler;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.SourceFile;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;

/** Rewrites one of our programs as the source of a learner's project. */
final class OurSource {
  private static final String MAIN =
      """

        static void main(String[] args) {
          StdioNode.main(BroadcastNode::new, args);
        }
      }
      """;

  private OurSource() {}

  /**
   * Returns the files by their paths in the project. The program's class becomes {@code
   * broadcast.BroadcastNode}, and takes over the method of a part's class {@code Main}.
   *
   * @param task the lines that describe the project's challenge in the class's comment
   */
  static Map<Path, String> of(OurProgram ours, Path workbook, String task) throws ProgramException {
    JavaProject project = JavaProject.of(workbook.resolve(ours.source()));
    LoadedProgram program = ProgramCompiler.load(project, ours.name());
    String oldPackage = program.className().replaceFirst("\\.\\w+$", "");
    String oldClass = program.className().replaceFirst(".*\\.", "");
    Map<Path, String> files = new LinkedHashMap<>();
    for (SourceFile file : project.read()) {
      String name = file.path().getFileName().toString().replace(".java", "");
      String text =
          file.text()
              .replace(oldPackage, "broadcast")
              .replaceAll("\\b" + oldClass + "\\b", "BroadcastNode");
      if (name.equals(oldClass)) {
        text = withDefault(withTask(text, task), ours.args());
        text = text.replaceFirst("(String name\\(\\) \\{\\s+return )\".*\"", "$1\"broadcast\"");
        text = text.replaceFirst("\"[\\w-]+ takes no arguments", "name() + \" takes no arguments");
        files.put(
            JavaProject.source(NewProject.CLASS), text.contains(" main(") ? text : withMain(text));
      } else if (!name.equals("Main")) { // a reader may have added classes to a part
        files.put(JavaProject.source("broadcast." + name), text);
      }
    }
    return files;
  }

  /** Replaces the class's comment, which describes our program and its challenge. */
  private static String withTask(String text, String task) {
    return text.replaceFirst(
        "(?ms)^/\\*\\*.*?\\*/", Matcher.quoteReplacement("/**\n" + task + " */"));
  }

  /** Makes a variant's value the first choice in {@code Option.parse}, which is the default. */
  private static String withDefault(String text, List<String> args) {
    return args.isEmpty()
        ? text
        : text.replaceFirst(
            "(\"%s\")([^)]*)(, \"%s\")".formatted(args.get(0), args.get(1)), "$1$3$2");
  }

  private static String withMain(String text) {
    return text.replaceFirst("(?m)^import ", "import glomers.common.io.StdioNode;\nimport ")
        .replaceFirst("(?ms)(^public .*?)^}\\R?", "$1" + MAIN);
  }
}
