package glomers.workbench.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JavaProjectTest {
  @TempDir private Path directory;

  @Test
  void the_source_is_in_src_main_java_or_else_in_the_directory() throws Exception {
    Files.writeString(directory.resolve("B.java"), "class B {}");
    Files.writeString(directory.resolve("module-info.java"), "module m {}");
    Files.writeString(directory.resolve("A.java"), "class A {}");
    JavaProject project = JavaProject.of(directory);
    assertThat(project.files()).extracting(this::name).containsExactly("A.java", "B.java");
    Path file = directory.resolve("src/main/java/one/C.java");
    Files.createDirectories(file.getParent());
    Files.writeString(file, "class C {}");
    assertThat(project.files()).containsExactly(file);
    assertThat(project.read()).containsExactly(new SourceFile(file, "class C {}"));
    assertThat(project.name()).isEqualTo(name(directory));
  }

  @Test
  void hidden_files_are_not_source_but_a_project_may_be_hidden() throws Exception {
    Path project = Files.createDirectory(directory.resolve(".mine"));
    Path file = Files.writeString(project.resolve("Mine.java"), "class Mine {}");
    Files.write(project.resolve("._Mine.java"), new byte[] {0, 5, 22, 7, -1});
    assertThat(JavaProject.of(project).files()).containsExactly(file);
  }

  @Test
  void an_error_says_which_directory_has_no_source() throws Exception {
    Path none = directory.resolve("none");
    assertError(none, none + " does not exist");
    Path file = Files.writeString(directory.resolve("Mine.java"), "");
    assertError(
        file, file + " is a file: specify the directory that contains the program's source");
    Path empty = Files.createDirectory(directory.resolve("empty"));
    assertError(
        empty,
        "there is no Java source in %s or directly in %s"
            .formatted(empty.resolve("src/main/java"), empty));
  }

  @Test
  void a_file_that_is_no_text_is_named() throws Exception {
    Path file = Files.write(directory.resolve("Mine.java"), new byte[] {(byte) 0xC3, 0x28});
    JavaProject project = JavaProject.of(directory);
    assertThatThrownBy(project::read)
        .isInstanceOf(ProgramException.class)
        .hasMessage(file + " can't be read: it is not valid UTF-8. Save it as UTF-8");
  }

  @Test
  void what_maven_refuses_is_named() throws Exception {
    Path file = Files.writeString(directory.resolve("Mine.java"), "class Mine {}");
    JavaProject project = JavaProject.of(directory);
    assertThat(project.problemForMaven()).isEmpty();
    Files.writeString(file, "\uFEFFclass Mine {}");
    assertThatThrownBy(project::read).hasMessageContaining("Maven rejects its byte order mark");
    Files.writeString(directory.resolve("pom.xml"), "<release>999</release>");
    assertThat(project.problemForMaven().orElseThrow())
        .startsWith("pom.xml requires Java 999, but");
  }

  @Test
  void a_challenge_in_a_comment_does_not_count() throws Exception {
    Files.writeString(
        directory.resolve("pom.xml"),
        "<project><!--\n<challenge>3a</challenge> --><challenge>3c</challenge></project>");
    assertThat(new JavaProject(directory).challenge()).contains("3c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "UTF-8", "ISO-8859-1"})
  void a_pom_is_read_in_the_encoding_that_it_names(String encoding) throws Exception {
    String pom =
        "<?xml version='1.0' encoding='%s'?><project><name>Übung</name><challenge>3c</challenge></project>";
    Files.writeString(
        directory.resolve("pom.xml"), pom.formatted(encoding), Charset.forName(encoding));

    assertThat(new JavaProject(directory).challenge()).contains("3c");
  }

  @Test
  void a_malformed_pom_is_an_error_instead_of_a_project_without_a_challenge() throws Exception {
    Files.writeString(directory.resolve("Mine.java"), "class Mine {}");
    Path pom =
        Files.writeString(directory.resolve("pom.xml"), "<project>\n<challenge>3c</project>");

    assertThatThrownBy(() -> JavaProject.of(directory))
        .hasMessageStartingWith(pom + ":2 is not valid XML");
  }

  private static void assertError(Path path, String message) {
    assertThatThrownBy(() -> JavaProject.of(path))
        .isInstanceOf(ProgramException.class)
        .hasMessage(message);
  }

  private String name(Path path) {
    return path.getFileName().toString();
  }
}
