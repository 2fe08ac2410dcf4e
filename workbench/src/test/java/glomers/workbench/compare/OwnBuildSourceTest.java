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
    files("pom.xml src/main/java/Echo.java src/test/java/Helper.java tools/plot.py");
    file("src/main/java/Keeper.java", "static void main(String[] args) { on(BROADCAST); }");
    assertThat(shown(script("scripts/run.sh", "exec java -cp ../target/classes Keeper")))
        .isEqualTo("src/main/java/Keeper.java src/main/java/Echo.java");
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
    assertThat(shown(script("run", "exec ./node"))).isEqualTo("run");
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
  @CsvSource({
    "go build -o node a.go; exec ./node, a.go b.go",
    "./node | python3 c.py, run",
    "./node || ./other, run",
    "exec node d.js, d.js"
  })
  void a_script_shows_a_binarys_source_only_if_it_names_no_other_program(
      String command, String expected) throws IOException {
    files("a.go b.go c.py d.js");
    goBinary("node", "a.go b.go");
    goBinary("other", "b.go");
    assertThat(shown(script("run", command))).isEqualTo(expected);
  }

  @Test
  void a_script_with_a_long_substitution_shows_itself() throws IOException {
    assertThat(shown(script("run", "python3 -c \"$(echo " + "x = 1;".repeat(1600) + ")\"")))
        .isEqualTo("run");
  }

  @Test
  void a_parts_script_shows_that_part() throws IOException {
    assertThat(ProgramSource.of(new Executable(Path.of("../part-3c/node"))).orElseThrow().name())
        .isEqualTo("part-3c: FaultTolerantBroadcast.java");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          run                   | python3 $here/a.py # not b.py | a.py b.py                          | a.py
          scripts/run           | cd ..; python3 a.py           | pyproject.toml a.py b.py           | a.py
          run                   | cd $here/b; python3 a.py      | b/a.py                             | b/a.py
          run                   | cd $here/b; python3 a.py      | a.py b/a.py                        | run
          run                   | java $OTHER/B.java            | pom.xml A.java                     | run
          run                   | python3 $HOME/a.py            | a.py                               | run
          run                   | javac *.java; java A          | Makefile A.java B.java             | A.java B.java
          build/install/a/bin/a | exec $JAVACMD                 | build.gradle.kts src/A.kt          | src/A.kt
          bin/run               | java A                        | pom.xml src/main/java/test/A.java  | src/main/java/test/A.java
          run                   | java -jar a/target/a.jar      | a/pom.xml a/A.java a/target/a.jar  | a/A.java
          run                   | java -jar lib/other.jar       | pom.xml A.java lib/other.jar       | run
          run                   | java -cp lib/json.jar:out A   | pom.xml A.java lib/json.jar        | A.java
          run                   | exec cargo run                | Cargo.toml a.rs go.mod b.go        | run
          run                   | npm start                     | package.json a.js node_modules/b.js | run
          run                   | npm start                     | tsconfig.json a.ts lint.js         | run
          run                   | node dist/a.js                | tsconfig.json a.ts b.ts dist/a.js  | a.ts b.ts
          run                   | exec jq .                     | go.mod main.go                     | run
          run                   | while read line; do :; done   | pom.xml src/main/java/A.java       | run
          run                   | java A                        | A.java Diary.java                  | run
          run                   | b=b; python3 $b/a.py          | a.py b/a.py                        | run
          run                   | python3 -m a --config b.py    | b.py                               | run
          run                   | cd b && go run .              | go.mod a.go b/go.mod b/b.go        | run
          a/run                 | cargo run --manifest-path ../b/Cargo.toml | a/Cargo.toml a/a.rs b/Cargo.toml | a/run
          run                   | java -cp b/target B           | Makefile A.java b/pom.xml b/target/B.class | run
          run                   | java A 2> >(python3 b.py)     | pom.xml A.java b.py                | A.java
          run                   | python3 b.py; java A          | pom.xml A.java b.py                | A.java
          run                   | ruby a.rb 2> >(java A b.py)   | pom.xml A.java a.rb b.py           | a.rb
          run                   | JAVA_HOME=/opt/java python3 b.py | pom.xml A.java b.py                | b.py
          run                   | java -version; python3 b.py   | b.py                               | b.py
          run                   | python3 $here/${B:-b}/a.py    | a.py b/a.py                        | run
          run                   | java -cp b/target B           | src/main/java/A.java b/pom.xml b/target/B.class | run
          run                   | echo not java; python3 b.py   | pom.xml A.java b.py                | b.py
          run                   | python3 ${V}b.py              | b.py                               | run
          run                   | exec $JAVA17 A                | pom.xml A.java                     | A.java
          tools/run             | java A                        | pom.xml A.java                     | tools/run
          """)
  void a_shell_script_shows_what_it_starts_or_else_itself(
      String program, String command, String files, String expected) throws IOException {
    files(files);
    assertThat(shown(script(program, command))).isEqualTo(expected);
  }

  @Test
  void a_script_that_is_the_program_shows_only_itself() throws IOException {
    files("pom.xml src/main/java/A.java other.py tsconfig.json a.ts");
    assertThat(shown(file("node", "#!/usr/bin/env python3"))).isEqualTo("node");
    assertThat(shown(file("scripts/b.js", "#!/usr/bin/env node"))).isEqualTo("scripts/b.js");
  }

  @Test
  void a_link_or_a_script_leads_to_the_project_but_no_link_leads_out_of_it() throws IOException {
    files("go.mod other.go a/go.mod a/main.go");
    Path binary = goBinary("a/node", "a/main.go a/link.go");
    Files.createSymbolicLink(directory.resolve("a/link.go"), directory.resolve("other.go"));
    assertThat(shown(Files.createSymbolicLink(directory.resolve("node"), binary)))
        .isEqualTo("a/main.go");
    assertThat(shown(script("run", "exec ./a/node"))).isEqualTo("a/main.go");
  }

  @Test
  void modules_belong_to_their_project_and_those_of_the_workbook_to_no_user() throws IOException {
    file("pom.xml", "<module>a</module>");
    files("a/pom.xml a/A.java b/pom.xml b/B.java");
    assertThat(shown(script("run", "java -cp a A"))).isEqualTo("a/A.java");
    files("common/node.sh");
    assertThat(shown(script("a/target/run", "java A"))).isEqualTo("a/target/run");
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

  private Path script(String name, String command) throws IOException {
    return file(name, "#!/bin/sh\n" + command);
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
