package glomers.workbench.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFileTest {
  private static final String TEXT = "// größer\r\nclass A {}\r\n";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "UTF-8, ''",
    "UTF-8, \uFEFF",
    "UTF-16LE, ''",
    "UTF-16LE, \uFEFF",
    "UTF-16BE, ''",
    "UTF-16BE, \uFEFF"
  })
  void text_is_the_same_however_an_editor_saves_it(String charset, String mark) throws Exception {
    Path file = write(mark + TEXT, charset);
    assertThat(TextFile.read(file)).isEqualTo(TEXT);
    try (BufferedReader reader = new BufferedReader(TextFile.open(file))) {
      assertThat(reader.readLine()).isEqualTo(mark + "// größer");
    }
  }

  @Test
  void an_older_encoding_is_refused_with_its_line_and_letter() throws Exception {
    Path file = write("class A {}\n" + TEXT, "windows-1252");
    assertThatThrownBy(() -> TextFile.read(file))
        .hasMessage(
            "line 2 can't be decoded. It contains the byte F6 (ö in Windows-1252). Save the file"
                + " as UTF-8");
  }

  private Path write(String text, String charset) throws Exception {
    return Files.write(directory.resolve("file"), text.getBytes(Charset.forName(charset)));
  }
}
