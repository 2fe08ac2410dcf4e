package glomers.workbench.text;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Removes the options from the notices that a JVM prints at its start, such as "Picked up
 * JAVA_TOOL_OPTIONS: -Dhttps.proxyPassword=…". Logs end up in stores and pages, which people share.
 * Each instance filters one stream.
 */
public final class JvmOptionsFilter {
  private static final byte[] NOTICE = "Picked up ".getBytes(StandardCharsets.UTF_8);
  private static final List<String> VARIABLES =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private int matched; // how many bytes of NOTICE the stream has just had
  private final StringBuilder variable = new StringBuilder(); // what has followed them
  private int hiddenLines; // how many line breaks must pass until the options end

  /** Filters a whole text in UTF-8, and decodes it. The array is overwritten. */
  public static String text(byte[] bytes) {
    return new String(
        bytes, 0, new JvmOptionsFilter().apply(bytes, bytes.length), StandardCharsets.UTF_8);
  }

  /** Filters the stream's next bytes in place, and returns how many of them remain. */
  public int apply(byte[] bytes, int count) {
    int kept = 0;
    for (int i = 0; i < count; i++) {
      hiddenLines -= hiddenLines > 0 && bytes[i] == '\n' ? 1 : 0;
      if (hiddenLines == 0) {
        bytes[kept++] = bytes[i];
        follow(bytes[i]);
      }
    }
    return kept;
  }

  private void follow(byte next) {
    if (matched < NOTICE.length) {
      matched = next == NOTICE[matched] ? matched + 1 : 0;
    } else if (VARIABLES.stream()
        .anyMatch(name -> name.startsWith(variable.toString() + (char) next))) {
      variable.append((char) next);
    } else {
      if (next == ':' && VARIABLES.contains(variable.toString())) {
        hiddenLines = System.getenv().getOrDefault(variable.toString(), "").split("\n", -1).length;
      }
      matched = 0;
      variable.setLength(0);
    }
  }
}
