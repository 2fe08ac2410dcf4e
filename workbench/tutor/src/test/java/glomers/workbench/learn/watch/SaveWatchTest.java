package glomers.workbench.learn.watch;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.learn.FixedSource;
import glomers.workbench.learn.Source;
import glomers.workbench.learn.Subjects;
import glomers.workbench.program.executable.BuildCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SaveWatchTest {
  @TempDir private Path directory;

  @Test
  void the_files_are_named_by_their_directory_and_many_are_counted() throws Exception {
    Path main = Files.writeString(directory.resolve("main.py"), "#!/usr/bin/env python3\n");
    assertThat(words(main)).isEqualTo("watching main.py in " + directory);
    for (String name : new String[] {"a", "b", "c", "d", "e", "f"}) {
      Files.writeString(directory.resolve(name + ".py"), "");
    }
    assertThat(words(main))
        .isEqualTo("watching main.py, a.py, b.py, c.py, d.py and 2 more in " + directory);
  }

  @Test
  void to_make_a_file_executable_is_to_save_it() throws Exception {
    Path main = Files.writeString(directory.resolve("main.py"), "#!/usr/bin/env python3");
    SaveWatch watch = watch(main);
    assertThat(watch.saved()).isFalse();
    assertThat(main.toFile().setExecutable(true)).isTrue();
    assertThat(watch.saved()).isTrue();
  }

  @Test
  void directories_are_listed_seldom_and_a_new_file_is_still_noticed() throws Exception {
    List<Path> files = new ArrayList<>(List.of(Files.writeString(directory.resolve("a.py"), "")));
    AtomicInteger lists = new AtomicInteger();
    SaveWatch watch =
        new SaveWatch(
            () -> {
              lists.incrementAndGet();
              return List.copyOf(files);
            },
            file -> false);
    files.add(Files.writeString(directory.resolve("b.py"), ""));
    int saves = 0;
    for (int look = 0; look < 40; look++) {
      saves += watch.saved() ? 1 : 0;
    }
    assertThat(saves).isOne();
    assertThat(lists).hasValue(3);
  }

  /** Otherwise each build would start the next one. */
  @ParameterizedTest
  @ValueSource(strings = {".", "lib", "dist"})
  void what_the_build_writes_is_not_a_save_but_an_edit_of_the_same_file_is(String output)
      throws Exception {
    Path main = Files.writeString(directory.resolve("main.ts"), "");
    Path script = Files.createDirectories(directory.resolve(output)).normalize().resolve("main.js");
    Files.writeString(script, "#!/usr/bin/env node\n");
    String line = "cd %s && echo >> main.js && echo > values.js".formatted(output);
    Source source = source(script, Optional.of(new BuildCommand(line, directory)));
    SaveWatch watch = watch(source);
    for (Path edited : List.of(main, script)) {
      source.attempt();
      assertThat(watch.saved()).isFalse();
      Files.setLastModifiedTime(edited, FileTime.fromMillis(1000));
      assertThat(watch.saved()).isTrue();
    }
    assertThat(source.file()).contains(main);
  }

  @Test
  void a_source_that_gets_new_contents_during_a_build_is_a_save() throws Exception {
    Path script = Files.writeString(directory.resolve("node.py"), "#!/usr/bin/env python3\n");
    Files.writeString(directory.resolve("values.py"), "");
    Source source =
        source(script, Optional.of(new BuildCommand("echo edited > values.py", directory)));
    SaveWatch watch = watch(source);
    source.attempt();
    assertThat(watch.saved()).isTrue();
  }

  private String words(Path program) throws Exception {
    return watch(program).words();
  }

  private SaveWatch watch(Path program) throws Exception {
    return watch(source(program, Optional.empty()));
  }

  private Source source(Path program, Optional<BuildCommand> build) {
    return new FixedSource(Subjects.executable(program, directory), build);
  }

  private static SaveWatch watch(Source source) throws Exception {
    return new SaveWatch(source::watched, source::isChangedByBuild);
  }
}
