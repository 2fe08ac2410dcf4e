package glomers.workbench.project;

import glomers.workbench.concurrent.JdkInternals;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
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
    return withThreads(withChallenge(pom, values.get("challenge")));
  }

  /** Gives the JVM of the project's tests the options with which it can simulate threads. */
  static String withThreads(String pom) {
    String options = JdkInternals.OPTIONS;
    String edited =
        Pattern.compile("(?s)<!--.*?-->|<argLine>(.*?)</argLine>")
            .matcher(pom)
            .replaceAll(it ->
                Matcher.quoteReplacement(
                    it.group(1) == null || it.group(1).contains(options)
                        ? it.group()
                        : "<argLine>" + options + " " + it.group(1) + "</argLine>"));
    return edited.contains(options) ? edited : withProperty(pom, "argLine", options);
  }

  /** Sets the property {@code challenge}, and adds it if it is missing. */
  private static String withChallenge(String pom, String id) {
    return replace(pom, "<challenge>([^<]*)", id).orElse(withProperty(pom, "challenge", id));
  }

  private static String withProperty(String pom, String name, String value) {
    String property = "<%s>%s</%1$s>".formatted(name, value);
    String lineEnd = pom.contains("\r\n") ? "\r\n" : "\n";
    return replace(pom, "<profiles>.*?</profiles>|<properties>()", lineEnd + "    " + property)
        .orElse(
            pom.replace(
                "</project>",
                "  <properties>" + property + "</properties>" + lineEnd + "</project>"));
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
