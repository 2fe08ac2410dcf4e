package glomers.workbench.project;

/**
 * Migrates the POM of the first format, which names the workbook's own jars by their paths. It
 * edits the text, so the learner's changes stay. {@link Library#withVersion} removes those paths.
 */
final class FirstPom {
  /** Matches our comments about those paths, but not what a learner has added to them. */
  private static final String COMMENTS =
      "\\s*<!-- (The directory of the workbook\\. If you move the workbook, change it here and in the"
          + " script \"node\"|The workbook's jars, from where its build puts them\\. They are in no"
          + " Maven repository)\\. -->";

  /** Matches the beginning of the project's own list of repositories. */
  private static final String LIST = "<profiles>.*?</profiles>|<repositories>()";

  private FirstPom() {}

  static boolean is(String pom) {
    return pom.contains("/common/target/common.jar</systemPath>");
  }

  /** Returns the POM with the repository {@code lib}, as in a new project. */
  static String withRepository(String pom) {
    String repository =
        Template.named("pom.xml")
            .text()
            .replaceFirst("(?s).*<repositories>(.*?)\\s*<!--.*?-->(.*</repository>).*", "$1$2");
    String edited = pom.replaceAll(COMMENTS, "").replaceFirst("\\s*<repositories\\s*/>", "");
    String withList =
        edited.replace("</project>", "\n  <repositories>\n  </repositories>\n</project>");
    return CopiedPom.replace(edited, LIST, repository)
        .or(() -> CopiedPom.replace(withList, LIST, repository))
        .orElse(pom)
        .replaceAll("\\r?\\n", pom.contains("\r\n") ? "\r\n" : "\n");
  }
}
