package glomers.workbench.program.executable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that the workbench suggests. */
class BuildAdviceTest {
  private static final String MAIN = "package main\n\nfunc main() {}\n";

  @TempDir private Path directory;
  private ProjectFiles project;

  @BeforeEach
  void makeProject() {
    project = new ProjectFiles(directory);
  }

  @Test
  void a_command_names_the_programs_own_file_in_quotes() throws Exception {
    Path program = project.program("my node", 1);
    project.file("go.mod", 1, "module node\n");
    project.file("main.go", 1, MAIN);
    assertThat(advice(program)).contains("go build -o 'my node' .");
    assertThat(new BuildAdvice(program, directory).races())
        .contains("go build -race -o 'my node' .");
    assertThat(new BuildAdvice(program, directory.resolve("elsewhere")).build().orElseThrow())
        .isEqualTo("cd " + directory + " && go build -o 'my node' .");
  }

  @Test
  void a_command_builds_the_folder_of_main() throws Exception {
    Path program = project.program("node", 1);
    project.file("go.mod", 1, "module node\n");
    project.file("values/values.go", 1, "package values\n");
    project.file("cmd/broadcast/main.go", 1, MAIN);
    assertThat(advice(program)).contains("go build -o node ./cmd/broadcast");
    project.file("cmd/echo/main.go", 1, MAIN);
    assertThat(advice(program)).as("either may be the program's").isEmpty();
    assertThat(advice(project.program("bin/echo", 1))).contains("go build -o bin/echo ./cmd/echo");
    assertThat(advice(project.program("cmd/broadcast/x", 1)))
        .contains("go build -o cmd/broadcast/x ./cmd/broadcast");
  }

  @Test
  void cargo_builds_only_what_is_in_target() throws Exception {
    project.file("Cargo.toml", 1, "");
    project.file("src/main.rs", 1, "fn main() {}\n");
    assertThat(advice(project.program("target/release/node", 1))).contains("cargo build --release");
    assertThat(advice(project.program("target/debug/node", 1))).contains("cargo build");
    assertThat(advice(project.program("copy", 1))).isEmpty();
  }

  /** The sanitizer needs a standard library that is built with it. */
  @Test
  void no_command_builds_rust_for_races() throws Exception {
    project.file("Cargo.toml", 1, "");
    project.file("src/main.rs", 1, "fn main() {}\n");
    assertThat(new BuildAdvice(project.program("target/debug/node", 1), directory).races())
        .isEmpty();
  }

  @Test
  void npm_is_named_only_if_it_has_a_script_for_it() throws Exception {
    project.file("src/main.ts", 1, "");
    Path program = project.file("dist/main.js", 1, "");
    project.file("package.json", 1, "{\"scripts\": {\"test\": \"build\"}}");
    assertThat(advice(program)).isEmpty();
    project.file("tsconfig.json", 1, "{}");
    assertThat(advice(program)).contains("npx tsc");
    project.file("package.json", 1, "{\"scripts\": {\"build\": \"tsc\"}}");
    assertThat(advice(program)).contains("npm run build");
  }

  @Test
  void a_script_is_not_built() throws Exception {
    project.file("package.json", 1, "{\"scripts\": {\"build\": \"tsc\"}}");
    assertThat(advice(project.file("node.js", 1, "#!/usr/bin/env node\n"))).isEmpty();
  }

  /** Each command is one that a reader copies. */
  @Tag("slow")
  @Test
  void every_command_builds_the_program() throws Exception {
    project.file("go/go.mod", 1, "module node\n");
    project.file("go/cmd/node/main.go", 1, MAIN);
    assertBuilds("go", project.program("go/my node", 1));
    project.file("rust/Cargo.toml", 1, "[package]\nname = \"node\"\nversion = \"1.0.0\"\n");
    project.file("rust/src/main.rs", 1, "fn main() {}\n");
    assertBuilds("cargo", project.program("rust/target/debug/node", 1));
    project.file("js/package.json", 1, "{\"scripts\": {\"build\": \"cp src/a.ts dist/a.js\"}}");
    project.file("js/src/a.ts", 1, "");
    assertBuilds("npm", project.file("js/dist/a.js", 1, ""));
  }

  private void assertBuilds(String tool, Path program) throws IOException {
    boolean has =
        Stream.of(System.getenv("PATH").split(":"))
            .anyMatch(place -> Files.isExecutable(Path.of(place, tool)));
    assumeTrue(has, "there is no " + tool);
    BuildAdvice advice = new BuildAdvice(program, directory);
    for (Optional<String> line : Stream.of(advice.build(), advice.races()).toList()) {
      if (line.isPresent()) {
        ProjectFiles.saved(program, 1);
        assertThat(
                new BuildCommand(line.get(), directory, directory.resolve("store"))
                    .run(program, () -> BuiltFile.of(program)))
            .as(line.get())
            .isEmpty();
        assertThat(Files.getLastModifiedTime(program).toMillis())
            .as(line.get())
            .isGreaterThan(1000);
      }
    }
    assertThat(advice.build()).isPresent();
  }

  private Optional<String> advice(Path program) {
    return new BuildAdvice(program, directory).build();
  }
}
