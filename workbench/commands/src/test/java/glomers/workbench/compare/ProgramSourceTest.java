package glomers.workbench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.SystemUnderTest.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramSourceTest {
  @TempDir private Path directory;

  @Test
  void a_script_is_its_own_source_and_a_binary_file_has_none() throws Exception {
    Path script = Files.writeString(directory.resolve("node.py"), "#!/bin/python\n");
    Path binary = Files.write(directory.resolve("node"), new byte[] {0x7f, 'E', 'L', 'F', 0, 1});
    assertThat(ProgramSource.of(new Executable(script)))
        .contains(new ProgramSource("node.py", SourceLine.of(List.of("#!/bin/python"))));
    assertThat(ProgramSource.of(new Executable(binary))).isEmpty();
  }

  @Test
  void a_java_project_is_shown_without_the_file_that_starts_it() throws Exception {
    Path sources = Files.createDirectories(directory.resolve("src/main/java"));
    Files.writeString(sources.resolve("B.java"), "class B {}\n");
    Files.writeString(sources.resolve("A.java"), "class A {}\n");
    Files.writeString(
        sources.resolve("Main.java"),
        "import glomers.common.io.StdioNode; static void main(String[] args) {}\n");
    ProgramSource source = project();
    assertThat(source.lines())
        .extracting(line -> line.number() + " " + line.text())
        .containsExactly("0 A.java", "1 class A {}", "0 B.java", "1 class B {}");
    assertThat(source.name()).isEqualTo(directory.getFileName() + ": *.java");
    assertThat(source.isInLanguageOf(new ProgramSource("x: X.java", List.of()))).isTrue();
    assertThat(source.isInLanguageOf(new ProgramSource("node.py", List.of()))).isFalse();
  }

  @Test
  void the_first_line_tells_the_language_of_a_script_whose_name_does_not() {
    ProgramSource python = new ProgramSource("node", SourceLine.of(List.of("#!/usr/bin/python3")));
    ProgramSource ruby = new ProgramSource("node", SourceLine.of(List.of("#!/usr/bin/env ruby")));
    assertThat(python.isInLanguageOf(new ProgramSource("my-3c", python.lines()))).isTrue();
    assertThat(python.isInLanguageOf(new ProgramSource("node.py", List.of()))).isTrue();
    assertThat(python.isInLanguageOf(ruby)).isFalse();
  }

  /** As a new project has it: the program starts itself. */
  @Test
  void a_helper_class_does_not_hide_the_program() throws Exception {
    Path sources = Files.createDirectories(directory.resolve("src/main/java"));
    String program =
        "class BroadcastNode implements glomers.common.node.NodeProgram { static void main(String[] a) {} }";
    Files.writeString(sources.resolve("BroadcastNode.java"), program);
    Files.writeString(sources.resolve("Values.java"), "class Values {}");
    Files.writeString(
        sources.resolve("Lambda.java"), "void main() { run(n -> n.on(R.class, r)); }");
    assertThat(project().lines())
        .extracting(SourceLine::text)
        .contains(program, "class Values {}", "void main() { run(n -> n.on(R.class, r)); }");
  }

  private ProgramSource project() throws IOException {
    return ProgramSource.ofProject(directory).orElseThrow();
  }
}
