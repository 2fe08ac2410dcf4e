package glomers.workbench.page;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.SystemUnderTest.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
          node                | go.mod main.go main_test.go plot.py fast.c     | main.go
          bin/node            | go.mod cmd/a/main.go store/set.go vendor/x.go  | cmd/a/main.go store/set.go
          node                | go.mod main.go other/go.mod other/node.go      | main.go
          target/release/node | Cargo.toml src/main.rs tests/all.rs            | src/main.rs
          build/node          | CMakeLists.txt a.c a.h build/Makefile build/CMakeCache.txt | a.c a.h
          node                | Makefile a.cpp maelstrom/demo/c++/echo.cpp     | a.cpp
          bin/Debug/net8/node | a.csproj A.cs obj/B.cs                         | A.cs
          node                | main.go                                        | ''
          downloads/node      | go.mod main.go                                 | ''
          node                | Makefile a.c b.rs                              | ''
          node                | pom.xml src/main/java/A.java                   | src/main/java/A.java
          node                | Makefile homework/Echo.c                       | ''
          bin/node            | Makefile a/go.mod a/main.go tools/Echo.go      | ''
          node                | Makefile a.c deps/b.c third_party/c.c          | a.c
          node                | common/node.sh go.mod docs/nodes/node.go       | ''
          mine/node           | common/node.sh pom.xml mine/go.mod mine/a.go   | mine/a.go
          """)
  void a_binary_shows_its_projects_files_in_its_language(
      String program, String files, String expected) throws IOException {
    files(files);
    assertThat(shown(file(program, BINARY))).isEqualTo(expected);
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
          run                   | exec cargo run                | Cargo.toml a.rs go.mod b.go        | a.rs
          run                   | npm start                     | package.json a.js node_modules/b.js | a.js
          run                   | npm start                     | tsconfig.json a.ts lint.js         | a.ts
          run                   | node dist/a.js                | tsconfig.json a.ts b.ts dist/a.js  | a.ts b.ts
          run                   | exec jq .                     | go.mod main.go                     | run
          run                   | while read line; do :; done   | pom.xml src/main/java/A.java       | run
          run                   | java A                        | A.java Diary.java                  | run
          run                   | b=b; python3 $b/a.py          | a.py b/a.py                        | run
          run                   | python3 -m a --config b.py    | b.py                               | run
          run                   | cd b && go run .              | go.mod a.go b/go.mod b/b.go        | run
          a/run                 | cargo run --manifest-path ../b/Cargo.toml | a/Cargo.toml a/a.rs b/Cargo.toml | a/run
          run                   | java -cp b/target B           | Makefile A.java b/pom.xml b/target/B.class | run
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
    Path binary = file("a/node", BINARY);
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
  void a_directory_that_the_build_file_excludes_is_not_a_module() throws IOException {
    file("Cargo.toml", "exclude = [\"b\"]");
    files("a.rs b/Cargo.toml b/b.rs");
    assertThat(shown(file("target/node", BINARY))).isEqualTo("a.rs");
  }

  @Test
  void files_with_the_same_name_are_told_apart_by_their_directories() throws IOException {
    files("go.mod a/main.go b/main.go");
    assertThat(lines(file("node", BINARY))).contains("a/main.go", "b/main.go");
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
