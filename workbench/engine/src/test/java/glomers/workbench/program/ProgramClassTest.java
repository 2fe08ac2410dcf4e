package glomers.workbench.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever Java can start is a program. */
class ProgramClassTest {
  private static final String IMPORTS =
      "import glomers.common.node.*; import glomers.common.io.*; import java.util.*;";

  private static final String BODY =
      "public String name() { return \"mine\"; } public void start(Node node, List<String> args) {}";

  @TempDir private Path directory;

  /** In a source, {@code @} stands for the methods of a program. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Mine | class Mine implements NodeProgram { @ static void main(String[] args) {} }
          Mine | class Mine implements NodeProgram { @ protected void main() {} }
          Mine | class Mine extends Base implements NodeProgram { @ } class Base { void main() {} }
          Mine | record Mine() implements NodeProgram { @ static void main() {} }
          Main | class Mine implements NodeProgram { @ } class Main { void main(String[] args) { StdioNode.main(Mine::new, args); } }
          Mine | private static class Program implements NodeProgram { @ } void main() {}
          Mine | final Set<Long> values = new HashSet<>(); class Program implements NodeProgram { @ int size() { return values.size(); } } void main() {}
          Mine | void main(String[] args) { StdioNode.main(() -> new NodeProgram() { @ }, args); }
          ''   | class Mine implements NodeProgram { @ private static void main() {} }
          ''   | class Mine implements NodeProgram { @ static int main() { return 0; } }
          ''   | class Mine implements NodeProgram { @ private Mine() {} void main() {} }
          ''   | class Mine implements NodeProgram { @ } class Scratch { static void main() {} }
          """)
  void it_is_simulated_and_has_the_main_class_that_java_would_start(String main, String source)
      throws Exception {
    Files.writeString(directory.resolve("Mine.java"), IMPORTS + source.replace("@", BODY));
    LoadedProgram program = ProgramCompiler.load(JavaProject.of(directory), "mine");

    assertThat(program.get().name()).isEqualTo("mine");
    assertThat(program.mainClass().orElse("")).isEqualTo(main);
    assertThat(program.className()).doesNotContain("$");
  }
}
