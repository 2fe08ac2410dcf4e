package glomers.workbench.project;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of a project's file, with placeholders such as <code>{{class}}</code>. Immutable. */
record Template(String text) {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+)}}");

  /** Reads a resource of this package. */
  static Template named(String name) {
    try (InputStream in = Template.class.getResourceAsStream(name)) {
      return new Template(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String fill(Map<String, String> values) {
    String filled = text;
    for (Map.Entry<String, String> value : values.entrySet()) {
      filled = filled.replace("{{" + value.getKey() + "}}", value.getValue());
    }
    return filled;
  }

  /** Returns the values with which {@link #fill} gives this file; empty if there are none. */
  Optional<Map<String, String>> valuesIn(String file) {
    // Each placeholder interrupts the quoted text with a group, which matches one word.
    String pattern =
        PLACEHOLDER
            .matcher(Pattern.quote(text))
            .replaceAll(it ->
                it.group(1).equals("packageLine")
                    ? "\\\\E((?:package .*;\n\n)?)\\\\Q"
                    : "\\\\E((?:'[^']*'|[^ \n;'])*)\\\\Q");
    Matcher groups = Pattern.compile(pattern, Pattern.UNIX_LINES).matcher(file);
    if (!groups.matches()) {
      return Optional.empty();
    }
    Map<String, String> values = new LinkedHashMap<>();
    Matcher names = PLACEHOLDER.matcher(text);
    for (int group = 1; names.find(); group++) {
      values.put(names.group(1), groups.group(group));
    }
    return Optional.of(values).filter(found -> fill(found).equals(file));
  }
}
