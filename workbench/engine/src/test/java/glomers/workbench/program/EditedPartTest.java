package glomers.workbench.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A part of an installation, whose jar was made of the source in {@code target/built-source}. */
class EditedPartTest {
  private static final String BUILT = Source.program("", "");

  @TempDir private Path directory;
  private Path source;

  @BeforeEach
  void install() throws IOException {
    source = file("src/main/java/Mine.java");
    Files.writeString(source, BUILT);
    Files.writeString(file("target/built-source/src/main/java/Mine.java"), BUILT);
  }

  @Test
  void an_edited_part_is_compiled_until_the_edit_is_undone_whatever_its_time() throws Exception {
    assertThat(EditedPart.of(directory)).isEmpty();
    FileTime time = Files.getLastModifiedTime(source);
    Files.writeString(source, BUILT.replace("\"mine\"", "\"edited\""));
    Files.setLastModifiedTime(source, time);
    assertThat(EditedPart.of(directory))
        .hasValueSatisfying(nodes -> assertThat(nodes.get().name()).isEqualTo("edited"));
    Path classes = directory.resolve("target/edited");
    assertThat(classes.resolve("Mine.class")).exists();
    assertThat(classes.resolve("src/main/java/Mine.java")).hasSameBinaryContentAs(source);
    Files.writeString(source, BUILT);
    assertThat(EditedPart.of(directory)).isEmpty();
  }

  @Test
  void the_copy_of_a_deleted_source_is_deleted_too() throws Exception {
    Path helper = Files.writeString(file("src/main/java/Helper.java"), "class Helper {}");
    EditedPart.of(directory);
    Files.move(helper, helper.resolveSibling("Other.java"));
    EditedPart.of(directory);
    assertThat(directory.resolve("target/edited/src/main/java").toFile().list())
        .containsExactlyInAnyOrder("Mine.java", "Other.java");
  }

  @Test
  void an_edit_that_does_not_compile_is_shown() throws IOException {
    Files.writeString(source, BUILT.replace("values.add(value)", "values.add(value"));
    assertThatThrownBy(() -> EditedPart.of(directory))
        .isInstanceOf(ProgramException.class)
        .hasMessageContaining(directory.getFileName() + " does not compile:\n" + source + ":");
  }

  private Path file(String name) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return file;
  }
}
