package glomers.workbench.project;

import glomers.workbench.program.XmlElement;

/**
 * Migrates the POM of the first format, which names the workbook's own jars by their paths. The
 * learner's changes stay. {@link Library#withVersion} removes those paths.
 */
final class FirstPom {
  /** Matches our comments about those paths, but not what a learner has added to them. */
  private static final String COMMENTS =
      "\\s*<!-- (The directory of the workbook\\. If you move the workbook, change it here and in the"
          + " script \"node\"|The workbook's jars, from where its build puts them\\. They are in no"
          + " Maven repository)\\. -->";

  private FirstPom() {}

  static boolean is(String pom) {
    return XmlElement.parse(pom)
        .all(".*/dependency/systemPath")
        .anyMatch(it -> it.value().endsWith("/common/target/common.jar"));
  }

  /** Returns the POM with the repository {@code lib}, as in a new project. */
  static String withRepository(String pom) {
    XmlElement ours =
        XmlElement.parse(Template.named("pom.xml").text())
            .all(".*/repository")
            .findFirst()
            .orElseThrow();
    // Its comment refers to a README that the first format lacks.
    String repository = "\n    " + ours.xml().replaceFirst("\\s*<!--.*?-->", "");
    return CopiedPom.withFirst(pom.replaceAll(COMMENTS, ""), "repositories", repository);
  }
}
