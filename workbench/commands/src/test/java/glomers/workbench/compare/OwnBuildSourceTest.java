package glomers.workbench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.SystemUnderTest.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Which files a page shows of a program with its own build. Each file ends with its name, and all
 * but Echo mention broadcast.
 */
class OwnBuildSourceTest {
  private static final String MARK = "# file ";
  private static final String BINARY = "\177ELF" + "\0".repeat(64);

  @TempDir private Path directory;

  @Test
  void files_about_broadcast_come_first_even_if_they_have_main() throws IOException {
    files("Echo.go");
    file("keeper.go", "func main() { on(BROADCAST) }");
    assertThat(shown(goBinary("node", "Echo.go keeper.go"))).isEqualTo("keeper.go Echo.go");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bin/first       | cmd/first/main.go                     | go.mod cmd/second/main.go _scratch/a.go | cmd/first/main.go
          cmd/first/first | cmd/first/main.go                     | go.mod                  | cmd/first/main.go
          home/bin/first  | p/main.go lib/set.go                  | p/go.mod p/other.go     | lib/set.go p/main.go
          node            | a.go vendor/b/b.go mod/c@v1.2/d/c.go  | go.mod                  | a.go
          node            | me@vt.edu/a.go m/c@v10.0.1/c.go       | go.mod                  | me@vt.edu/a.go
          node            | go/src/fmt/print.go go/src2/a.go a.s  | go.mod                  | go/src2/a.go
          node            | Echo.go p/runtime/proc.go             | go.mod                  | p/runtime/proc.go Echo.go
          """)
  void a_go_binary_shows_the_authors_files_that_it_names(
      String program, String named, String others, String expected) throws IOException {
    files(named + " " + others);
    assertThat(shown(goBinary(program, named + " deleted.go"))).isEqualTo(expected);
  }

  @Test
  void a_go_binary_shows_all_files_of_its_own_module_and_no_others() throws IOException {
    files("app/go.mod app/config.go app/set/set.go app/set/set_test.go app/_old/a.go");
    files("app/nested/go.mod app/nested/n.go private/go.mod private/p.go");
    file("app/main.go", "package main\nfunc main() { broadcast() }");
    file("app/cmd/other/main.go", "package main\nfunc main() {}");

    assertThat(shown(goBinary("app/node", "app/main.go private/p.go")).split(" ", -1))
        .containsExactlyInAnyOrder("app/main.go", "app/config.go", "app/set/set.go");
  }

  @Test
  void a_cargo_binary_shows_no_file_outside_its_workspace() throws IOException {
    files("app/Cargo.toml app/src/main.rs private/src/lib.rs");
    file(
        "app/target/debug/tiny.d",
        "%1$s/app/target/debug/tiny: %1$s/app/src/main.rs %1$s/private/src/lib.rs"
            .formatted(directory.toString().replace(" ", "\\ ")));

    assertThat(shown(file("app/target/debug/tiny", BINARY))).isEqualTo("app/src/main.rs");
  }

  @Test
  void a_cargo_binary_shows_the_rust_files_of_its_rule() throws IOException {
    files("Cargo.toml src/other.rs key.txt build/a/out/key.rs build/a/0f3c/out/key.rs");
    file("my src/main.rs", "");
    String top = directory.toString().replace(" ", "\\ ");
    file(
        "target.tmp/debug/tiny.d",
        "%1$s/target.tmp/debug/tiny: %1$s/key.txt %1$s/build/a/out/key.rs %1$s/build/a/0f3c/out/key.rs src/other.rs %1$s/my\\ src/main.rs"
            .formatted(top));
    assertThat(shown(file("target.tmp/debug/tiny", BINARY))).isEqualTo("my src/main.rs");
  }

  @ParameterizedTest
  @CsvSource({"go.mod main.go", "Makefile a.c", "Cargo.toml a.rs", "pom.xml src/main/java/A.java"})
  void a_binary_that_names_no_source_shows_none(String files) throws IOException {
    files(files);
    Path trimmed = file("node", BINARY + "runtime/proc.go\0./main.go\0");
    assertThat(ProgramSource.of(new Executable(trimmed))).isEmpty();
    assertThat(ProgramSource.whyNone(new Executable(trimmed)))
        .startsWith("This program is a binary");
  }

  @Test
  void files_that_are_newer_than_their_binary_are_named() throws IOException {
    files("a.go b.go");
    Path binary = goBinary("node", "a.go b.go");
    Files.setLastModifiedTime(directory.resolve("a.go"), FileTime.fromMillis(1000));
    Files.setLastModifiedTime(binary, FileTime.fromMillis(1000));
    assertThat(ProgramSource.of(new Executable(binary)).orElseThrow().newer())
        .containsExactly("b.go");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "#!/bin/sh",
        "#! /bin/bash -e",
        "#!/usr/bin/env -S zsh -f",
        "#!/bin/busybox ash",
        "#!/usr/bin/fish\r",
        "# no interpreter"
      })
  void a_shell_script_shows_neither_itself_nor_a_file_that_it_names(String firstLine)
      throws IOException {
    files("node settings.py");
    Executable script =
        new Executable(file("run", firstLine + "\nexec python3 node --config settings.py"));
    assertThat(ProgramSource.of(script)).isEmpty();
    assertThat(ProgramSource.whyNone(script)).startsWith("This program is a shell script");
  }

  @Test
  void a_script_that_is_the_program_shows_only_itself() throws IOException {
    files("pom.xml src/main/java/A.java other.py tsconfig.json a.ts");
    assertThat(shown(file("node", "#!/home/ash/venv/bin/python3"))).isEqualTo("node");
    assertThat(shown(file("scripts/b.js", "#!/usr/bin/env node"))).isEqualTo("scripts/b.js");
  }

  @Test
  void a_link_leads_to_the_project_but_no_link_leads_out_of_it() throws IOException {
    files("go.mod other.go a/go.mod a/main.go");
    Path binary = goBinary("a/node", "a/main.go a/link.go");
    Files.createSymbolicLink(directory.resolve("a/link.go"), directory.resolve("other.go"));
    assertThat(shown(Files.createSymbolicLink(directory.resolve("node"), binary)))
        .isEqualTo("a/main.go");
  }

  @Test
  void files_with_the_same_name_are_told_apart_by_their_directories() throws IOException {
    files("go.mod a/main.go b/main.go");
    assertThat(lines(goBinary("node", "a/main.go b/main.go"))).contains("a/main.go", "b/main.go");
  }

  private String shown(Path program) throws IOException {
    return String.join(
        " ",
        lines(program).stream()
            .filter(line -> line.startsWith(MARK))
            .map(line -> line.substring(MARK.length()))
            .toList());
  }

  private static List<String> lines(Path program) throws IOException {
    return ProgramSource.of(new Executable(program)).stream()
        .flatMap(source -> source.lines().stream())
        .map(SourceLine::text)
        .toList();
  }

  private Path goBinary(String name, String sources) throws IOException {
    StringBuilder text = new StringBuilder(BINARY);
    for (String source : ("go/src/runtime/proc.go " + sources).split(" ", -1)) {
      text.append(directory.toRealPath().resolve(source)).append('\0');
    }
    return file(name, text.toString());
  }

  private void files(String names) throws IOException {
    for (String name : names.split(" ", -1)) {
      file(name, name.contains("Echo") ? "" : "broadcast");
    }
  }

  private Path file(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text + "\n" + MARK + name + "\n");
  }
}
