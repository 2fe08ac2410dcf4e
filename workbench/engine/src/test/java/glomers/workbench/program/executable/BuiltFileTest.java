package glomers.workbench.program.executable;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuiltFileTest {
  @TempDir private Path directory;
  private ProjectFiles project;

  @BeforeEach
  void makeProject() {
    project = new ProjectFiles(directory);
  }

  @Test
  void a_compiled_program_that_is_older_than_its_source_is_named() throws Exception {
    Path node = project.program("node", 2);
    project.file("main.go", 1, "");
    assertThat(BuiltFile.remark(node)).isEmpty();
    project.file("main.go", 3, "");
    assertThat(BuiltFile.remark(node))
        .contains("node is older than main.go, so you may need to rebuild it");
  }

  @Test
  void the_source_may_be_elsewhere_in_the_project() throws Exception {
    Path node = project.program("target/release/node", 2);
    project.file("src/main.rs", 3, "");
    assertThat(BuiltFile.remark(node)).isEmpty();
    project.file("Cargo.toml", 1, "");
    assertThat(BuiltFile.remark(node))
        .hasValueSatisfying(text -> assertThat(text).startsWith("node is older than src/main.rs,"));
  }

  @Test
  void scripts_and_newer_files_that_are_no_source_make_nothing_stale() throws Exception {
    Path node = project.program("node", 2);
    project.file("notes.txt", 3, "");
    project.file("main_test.go", 3, "");
    project.file("main.c", 3, "");
    Path script = project.file("node.sh", 1, "#!/bin/sh\n");
    assertThat(BuiltFile.remark(script)).isEmpty();
    Files.delete(directory.resolve("main.c"));
    assertThat(BuiltFile.remark(node)).isEmpty();
  }

  @Test
  void no_program_is_made_from_a_script_beside_it() throws Exception {
    Path node = project.program("node", 2);
    Path main = project.file("main.go", 1, "");
    project.file("node.py", 3, "");
    project.file("values.rb", 3, "");
    assertThat(BuiltFile.remark(node)).isEmpty();
    assertThat(BuiltFile.of(node).orElseThrow().source()).contains(main);
  }

  @Test
  void what_a_script_starts_is_built_too() throws Exception {
    project.file("Cargo.toml", 1, "");
    project.file("src/main.rs", 3, "");
    Path program = project.program("target/release/node", 2);
    Path script =
        project.file(
            "node", 4, "#!/bin/sh\nexec \"$(dirname \"$0\")/target/release/node\" \"$@\"\n");
    assertThat(BuiltFile.of(script).orElseThrow().file()).isEqualTo(program);
    assertThat(BuiltFile.remark(script).orElseThrow()).startsWith("node is older than src/main.rs");
  }

  @Test
  void javascript_is_built_if_a_compiler_wrote_it() throws Exception {
    project.file("package.json", 1, "{}");
    Path source = project.file("src/main.ts", 3, "");
    Path byHand = project.file("by-hand.js", 1, "");
    assertThat(BuiltFile.of(byHand)).isEmpty();
    Path main = project.file("dist/main.js", 2, "");
    assertThat(BuiltFile.remark(main).orElseThrow())
        .startsWith("main.js is older than src/main.ts");
    assertThat(BuiltFile.of(main).orElseThrow().source()).contains(source);
    project.file("dist/values.js", 4, ""); // a build writes only what has changed
    assertThat(BuiltFile.remark(main)).isEmpty();
    Path beside = project.file("src/main.js", 2, "");
    assertThat(BuiltFile.of(beside).orElseThrow().source()).contains(source);
  }

  @Test
  void a_source_map_names_the_file_to_edit() throws Exception {
    Path source = project.file("src/broadcast node.ts", 1, "");
    project.file("src/main.ts", 1, "");
    project.file("node_modules/x/main.ts", 1, "");
    Path bundle = project.file("lib/node.js", 1, "\n//# sourceMappingURL=node.js.map\n");
    project.file(
        "lib/node.js.map",
        1,
        "{\"version\": 3, \"sourceRoot\": \"..\", \"sources\":"
            + " [\"../node_modules/x/main.ts\", \"src/broadcast node.ts\"], \"mappings\": \"\"}");
    assertThat(BuiltFile.of(bundle).orElseThrow().source()).contains(source);
    project.file("lib/node.js.map", 1, "{\"sources\": [");
    assertThat(BuiltFile.of(bundle).orElseThrow().source()).isEmpty();
  }
}
