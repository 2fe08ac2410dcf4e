package glomers.workbench.project;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Adapts a learner's POM to the next project. It edits the text, so comments and layout stay. */
final class CopiedPom {
  private CopiedPom() {}

  /**
   * Returns a POM's text with the new project's name, challenge and launcher.
   *
   * @param values the values for the POM's template, escaped for XML
   */
  static String adapt(String original, Map<String, String> values) {
    String pom =
        replace(original, "<build>.*?</build>|<artifactId>([^<]*)", values.get("artifact"))
            .orElse(original);
    pom = replace(pom, "<glomers\\.name>([^<]*)", values.get("glomers")).orElse(pom);
    pom = replace(pom, "A node for challenge (\\w+)", values.get("challenge")).orElse(pom);
    return withChallenge(pom, values.get("challenge"));
  }

  /** Sets the property {@code challenge}, and adds it if it is missing. */
  private static String withChallenge(String pom, String id) {
    String property = "<challenge>" + id + "</challenge>";
    return replace(pom, "<challenge>([^<]*)", id)
        .or(() -> replace(pom, "<properties>()", "\n    " + property))
        .orElse(
            pom.replace("</project>", "  <properties>" + property + "</properties>\n</project>"));
  }

  /**
   * Replaces the pattern's group in its first match outside comments, the parent and the
   * dependencies.
   */
  static Optional<String> replace(String pom, String pattern, String value) {
    return Pattern.compile("(?s)<!--.*?-->|<(parent|dependencies)>.*?</\\1>|" + pattern)
        .matcher(pom)
        .results()
        .filter(match -> match.group(2) != null)
        .findFirst()
        .map(match -> pom.substring(0, match.start(2)) + value + pom.substring(match.end(2)));
  }
}
