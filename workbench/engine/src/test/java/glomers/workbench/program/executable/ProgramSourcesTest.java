package glomers.workbench.program.executable;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProgramSourcesTest {
  @TempDir private Path directory;
  private ProjectFiles project;
  private Path program;

  @BeforeEach
  void makeProject() throws IOException {
    project = new ProjectFiles(directory);
    program = project.program("program", 2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a.js",
        "a.mjs",
        "a.cjs",
        "a.jsx",
        "a.ts",
        "a.tsx",
        "a.mts",
        "a.cts",
        "a.go",
        "a.rs",
        "a.py",
        "a.pyi",
        "a.pyx",
        "a.java",
        "a.kt",
        "a.kts",
        "a.scala",
        "a.sc",
        "a.groovy",
        "a.clj",
        "a.c",
        "a.h",
        "a.cpp",
        "a.cc",
        "a.cxx",
        "a.c++",
        "a.hpp",
        "a.hh",
        "a.hxx",
        "a.s",
        "a.rb",
        "a.pl",
        "a.pm",
        "a.ex",
        "a.exs",
        "a.erl",
        "a.hrl",
        "a.gleam",
        "a.cs",
        "a.fs",
        "a.fsx",
        "a.hs",
        "a.lhs",
        "a.ml",
        "a.mli",
        "a.nim",
        "a.zig",
        "a.swift",
        "a.dart",
        "a.lua",
        "a.php",
        "a.jl",
        "a.cr",
        "a.d",
        "a.v",
        "a.proto",
        "a.lisp",
        "a.scm",
        "a.rkt",
        "go.mod",
        "go.sum",
        "Cargo.toml",
        "Cargo.lock",
        "package.json",
        "tsconfig.json",
        "tsconfig.build.json",
        "Makefile",
        "makefile",
        "rules.mk",
        "CMakeLists.txt",
        "deno.json",
        "build.gradle",
        "mix.exs",
        "a.csproj",
        "pyproject.toml",
        "rebar.config"
      })
  void every_kind_of_source_file_is_watched(String name) throws Exception {
    Path file = project.file("src/" + name, 1, "");
    project.file("package.json", 1, "{}");
    assertThat(new ProgramSources(program).files()).contains(file);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"notes.txt", "README.md", "out.log", "a.o", "a.tsbuildinfo", "a.js.map", ".a.js"})
  void other_files_are_not_watched(String name) throws Exception {
    project.file(name, 1, "");
    assertThat(new ProgramSources(program).files()).isEmpty();
  }

  @Test
  void in_a_large_tree_only_the_nearest_files_are_found() throws Exception {
    Path far = project.file("a/photos/more/far.py", 1, "");
    for (int i = 0; i < ProgramSources.MAX_ENTRIES; i++) {
      Files.createFile(far.getParent().resolveSibling(i + ".jpg"));
    }
    Path near = project.file("z/near.py", 1, "");
    assertThat(new ProgramSources(program).files()).containsExactly(near);
  }

  @Test
  void the_file_to_edit_is_one_that_people_edit() throws Exception {
    assertThat(ProgramSources.toEdit(program)).as("a program without source").isEmpty();
    Path main = project.file("main.go", 1, "");
    project.file("examples/main.go", 1, "");
    project.file("values.go", 1, "");
    assertThat(ProgramSources.toEdit(program)).contains(main);
    Path python = project.file("node.py", 1, "#!/usr/bin/env python3\n");
    assertThat(ProgramSources.toEdit(python)).contains(python);
    Path script = project.file("run", 1, "#!/bin/bash\npython3 \"${0%/*}/node.py\"\n");
    assertThat(ProgramSources.toEdit(script)).contains(python);
    Path own =
        project.file("own", 1, "#!/bin/bash\nexec 2>log\nwhile read -r line; do echo; done\n");
    assertThat(ProgramSources.toEdit(own)).contains(own);
    Path typed = project.file("src/node.ts", 1, "");
    project.file("package.json", 1, "{}");
    assertThat(ProgramSources.toEdit(project.file("dist/node.js", 1, ""))).contains(typed);
  }

  /** A script may start a program without naming its file. */
  @ParameterizedTest
  @CsvSource({
    "exec cargo run --release, src/main.rs, src/values.rs",
    "exec npm start, src/server.ts, README.md",
    "exec python3 -m node, node/__main__.py, node/values.py"
  })
  void a_script_that_only_starts_a_program_is_not_edited(String line, String main, String other)
      throws Exception {
    Path script = project.file("run", 1, "#!/bin/sh\ncd \"${0%/*}\" && " + line + "\n");
    project.file(other, 1, "");
    Path source = project.file(main, 1, "");
    assertThat(ProgramSources.toEdit(script)).contains(source);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Cargo.toml", "elsewhere/Cargo.toml"})
  void a_directory_with_a_cache_tag_holds_no_source(String manifest) throws IOException {
    project.file(manifest, 1, "");
    Path binary = project.program("target.tmp/debug/tiny", 2);
    project.file("target.tmp/debug/tiny.d", 3, "");
    assertThat(BuiltFile.remark(binary)).isPresent();
    project.file("target.tmp/CACHEDIR.TAG", 1, "");
    assertThat(BuiltFile.remark(binary)).isEmpty();
  }
}
