package glomers.workbench.project;

import java.util.regex.Pattern;

/**
 * Migrates the POM of the first format, which names the workbook's own jars by their paths. It
 * edits the text, so the learner's changes stay.
 */
final class FirstPom {
  private static final String SYSTEM_JAR =
      "<scope>system</scope>\\s*<systemPath>[^<]*/%1$s/target/%1$s\\.jar</systemPath>";

  /** Our comments about those paths. */
  private static final String COMMENTS =
      "\\s*<!-- (The directory of the workbook\\. If|The workbook's jars, from)[^>]*-->";

  /** Matches the beginning of the project's own list of repositories. */
  private static final String LIST = "<profiles>.*?</profiles>|<repositories>()";

  private FirstPom() {}

  static boolean is(String pom) {
    return Pattern.compile(SYSTEM_JAR.formatted("common")).matcher(pom).find();
  }

  /** Returns a POM that takes our modules from the project's {@code lib}. */
  static String migrated(String pom) {
    String repository =
        Template.named("pom.xml")
            .text()
            .replaceFirst("(?s).*<repositories>(.*</repository>).*", "$1");
    String edited =
        pom.replaceFirst("\\s*" + SYSTEM_JAR.formatted("common"), "")
            .replaceFirst(SYSTEM_JAR.formatted("workbench"), "<scope>test</scope>")
            .replaceAll(COMMENTS, "");
    if (!edited.contains("${workbook}")) {
      edited = edited.replaceFirst("\\s*<workbook>[^<]*</workbook>", "");
    }
    String withList =
        edited.replace("</project>", "\n  <repositories>\n  </repositories>\n</project>");
    return CopiedPom.replace(edited, LIST, repository)
        .or(() -> CopiedPom.replace(withList, LIST, repository))
        .orElse(pom);
  }
}
