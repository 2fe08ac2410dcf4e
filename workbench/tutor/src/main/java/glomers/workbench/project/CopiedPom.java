package glomers.workbench.project;

import glomers.workbench.concurrent.JdkInternals;
import glomers.workbench.program.XmlElement;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adapts a learner's POM to the next project. Comments and layout stay. */
final class CopiedPom {
  private CopiedPom() {}

  /**
   * Returns a POM's text with the new project's name, challenge and launcher.
   *
   * @param values the values for the POM's template, escaped for XML
   */
  static String adapt(String original, Map<String, String> values) {
    String challenge = values.get("challenge");
    String pom = set(original, "project/artifactId", values.get("artifact"));
    pom = set(pom, ".*/glomers\\.name", values.get("glomers"));
    pom =
        XmlElement.edit(
            pom,
            "project/description",
            it -> it.xml().replaceFirst("(?<=A node for challenge )\\w+", challenge));
    pom = set(withProperty(pom, "challenge", ".*/challenge"), ".*/challenge", challenge);
    return withThreads(pom);
  }

  /**
   * Gives the JVM of the project's tests the options with which it can simulate threads. A profile
   * or a plugin may override the property, so each {@code argLine} gets them.
   */
  static String withThreads(String pom) {
    return XmlElement.edit(
        withProperty(pom, "argLine", "project/properties/argLine"),
        ".*/argLine",
        line -> {
          String missing =
              Stream.of(JdkInternals.OPTIONS.split(" "))
                  .filter(option -> !line.value().contains(option))
                  .collect(Collectors.joining(" "));
          String rest = line.content().isEmpty() ? "" : " " + line.content();
          return missing.isEmpty() ? line.xml() : line.withContent(missing + rest);
        });
  }

  private static String set(String pom, String paths, String value) {
    return XmlElement.edit(pom, paths, it -> it.withContent(value));
  }

  /** Adds an empty property, unless an element has one of these paths. */
  private static String withProperty(String pom, String name, String paths) {
    boolean exists = XmlElement.parse(pom).all(paths).findAny().isPresent();
    return exists ? pom : withFirst(pom, "properties", "\n    <" + name + "/>");
  }

  /** Puts XML at the start of one of the project's lists, and adds that list if it is missing. */
  static String withFirst(String pom, String list, String xml) {
    String lineEnd = pom.contains("\r\n") ? "\r\n" : "\n";
    String added = xml.replace("\n", lineEnd);
    if (XmlElement.parse(pom).child(list).isPresent()) {
      return XmlElement.edit(pom, "project/" + list, it -> it.withContent(added + it.content()));
    }
    String whole = "  <%s>%s%s  </%1$s>%3$s".formatted(list, added, lineEnd);
    return XmlElement.edit(pom, "project", it -> it.withContent(it.content() + whole));
  }
}
