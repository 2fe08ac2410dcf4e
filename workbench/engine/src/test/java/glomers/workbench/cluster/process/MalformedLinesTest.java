package glomers.workbench.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MalformedLinesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "starting; If that is a stray print, send it to STDERR",
        "{\"src\":\"n0\"}{\"src\":\"n0\"}; Two messages seem to share a line. Write each message"
            + " and its newline in one call"
      })
  void the_hint_fits_the_line(String line, String hint) {
    byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
    String shown = line.startsWith("{") ? line : '"' + line + '"';
    assertThat(new MalformedLines("n0").text(3, bytes, "not a JSON object"))
        .startsWith("line 3 of n0's STDOUT is not a message (not a JSON object): " + shown + "\n")
        .contains(hint);
  }

  @ParameterizedTest
  @CsvSource({"'', false", "'got ', true"})
  void a_line_with_an_envelope_is_a_stray_print_only_if_it_has_a_prefix(
      String prefix, boolean isStray) {
    String line = prefix + "{\"body\":\"" + "x".repeat(200) + "\",\"src\":\"n0\",\"dest\":\"n1\"}";
    String text = MalformedLines.problem(line.getBytes(StandardCharsets.UTF_8), "why");
    assertThat(text.contains("stray print")).as(text).isEqualTo(isStray);
  }
}
