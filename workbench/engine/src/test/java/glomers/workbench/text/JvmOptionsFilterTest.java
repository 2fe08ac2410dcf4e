package glomers.workbench.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import org.junit.jupiter.api.Test;

class JvmOptionsFilterTest {
  @Test
  void the_options_go_even_if_the_notice_arrives_byte_by_byte() {
    JvmOptionsFilter filter = new JvmOptionsFilter();
    ByteArrayOutputStream kept = new ByteArrayOutputStream();
    for (byte next : "NOTE: Picked up JDK_JAVA_OPTIONS: -Dkey=secret\nstarted\n".getBytes(UTF_8)) {
      byte[] piece = {next};
      kept.write(piece, 0, filter.apply(piece, 1));
    }
    assertThat(kept.toString(UTF_8)).isEqualTo("NOTE: Picked up JDK_JAVA_OPTIONS:\nstarted\n");
  }

  @Test
  void a_line_of_the_program_stays_whole() {
    String log = "Picked up value: 7\nPicked up JAVA: für n1\n";
    assertThat(JvmOptionsFilter.text(log.getBytes(UTF_8))).isEqualTo(log);
  }
}
