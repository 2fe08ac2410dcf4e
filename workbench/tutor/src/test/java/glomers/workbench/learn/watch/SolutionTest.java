package glomers.workbench.learn.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The difference to the workbook's own solution. */
class SolutionTest {
  private static final String HEAD =
      "class A implements NodeProgram {\n  private final int a = 1;\n";

  private static final String READ =
      """

        /** Reads. */
        private void read(Request<Read> request) {
          if (a > 0) {
            log("{");
          }
        }
      """;

  private static final String WRITE =
      "\n  @Override\n  public void write(\n      int value) {\n    value++;\n  }\n";

  @TempDir private Path directory;

  @Test
  void a_method_that_only_moved_does_not_differ() throws Exception {
    assertThat(diff(HEAD + READ + WRITE + "}\n", HEAD + WRITE + READ + "}\n")).isEmpty();
  }

  @Test
  void a_method_that_moved_and_changed_differs_in_its_changed_lines() throws Exception {
    String changed = WRITE.replace("value++", "value--");
    assertThat(diff(HEAD + READ + WRITE + "}\n", HEAD + changed + READ + "}\n"))
        .filteredOn(line -> line.matches("[-+] .*"))
        .containsExactly("-    value++;", "+    value--;");
  }

  @Test
  void the_other_files_of_a_program_follow_the_one_with_its_class() throws Exception {
    Path helper = Files.writeString(directory.resolve("Helper.java"), "class Helper {}\n");
    Path own = Files.writeString(directory.resolve("Node.java"), HEAD + READ + "}\n");
    Solution ours = new Solution(Files.writeString(directory.resolve("B.java"), HEAD + "}\n"));
    assertThat(ours.diff(List.of(helper, own)))
        .containsSubsequence("--- " + own, "-  /** Reads. */", "--- " + helper, "-class Helper {}");
  }

  private List<String> diff(String theirs, String ours) throws Exception {
    Path own = Files.writeString(directory.resolve("A.java"), theirs);
    return new Solution(Files.writeString(directory.resolve("B.java"), ours)).diff(List.of(own));
  }
}
