package glomers.workbench.golden;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Compares output with a file that holds the expected text, or rewrites that file. */
public final class GoldenFile {
  /** Whether tests rewrite the golden files and the manual's outputs instead of checking them. */
  public static final boolean REWRITE = Boolean.getBoolean("glomers.docs.rewrite");

  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  private GoldenFile() {}

  /** Checks {@code src/test/golden/CLASS/NAME.txt}, where CLASS is the calling test class. */
  public static void assertGolden(String name, String text) {
    assertGolden(fileOf(STACK.getCallerClass(), name), text);
  }

  public static void assertGolden(String name, List<String> lines) {
    assertGolden(fileOf(STACK.getCallerClass(), name), String.join("\n", lines) + "\n");
  }

  /** Checks the given file. The time in the name of a stored run is masked. */
  public static void assertGolden(Path file, String text) {
    String masked = text.replaceAll("\\d{8}T[\\d.]+Z(-\\d+)?", "TIME");
    try {
      if (REWRITE) {
        Files.createDirectories(file.getParent());
        Files.writeString(file, masked);
      } else {
        String about = file + "; CONTRIBUTING.md says how to rewrite it";
        assertThat(file).as(about).exists();
        assertThat(masked).as(about).isEqualTo(Files.readString(file));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path fileOf(Class<?> test, String name) {
    assertThat(test.getAnnotationsByType(Tag.class))
        .as("the tags by which a rewrite finds %s", test)
        .extracting(Tag::value)
        .contains("golden");
    return Path.of("src/test/golden", test.getSimpleName(), name.replaceAll("\\W+", "-") + ".txt");
  }
}
