package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A report begins like the terminal, and the diagram of that value is on the first screen. */
@Tag("slow")
class FirstScreenTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          simulate 3b --challenge 3c --seed 1                          | 1 | Nobody sent it to n0, n1, n3, n4 again
          simulate 3c --challenge crash --seed 903462                  | 0 | n3, n4 crashed at 5.130 s
          simulate DOCS/mistakes/3c-duplicate-on-retry --challenge 3c --seed 1 | 0 | n2 received the value 4 times
          analyze DOCS/stores/3b-partition                             | 1 | partition 1 stopped it
          """)
  void the_sentence_the_cause_and_the_whole_diagram_fit_720_pixels(
      String command, String value, String story, @TempDir Path directory) throws Exception {
    String docs = Path.of("../../docs").toAbsolutePath().toString();
    String[] words = command.split(" ", -1);
    words[1] = words[1].replace("DOCS", docs);
    String output = Report.run(directory, words).output();
    Path file = directory.resolve(output.replaceFirst("(?s).*report +(\\S+).*", "$1"));

    try (Browser page = Browser.open(file)) {
      assertThat(output.replaceAll("\\s+", " "))
          .contains(String.join(" ", page.texts("#verdict :is(.sentence, dt, dd)")));
      assertThat(page.count("#verdict dd")).isEqualTo(1);
      assertThat(page.one("#pick-value").getDomProperty("value")).isEqualTo(value);
      assertThat(page.texts(".panel .facts").get(0)).contains(story);
      assertThat(page.all(".space-time, .panel"))
          .hasSize(2)
          .allSatisfy(
              it -> assertThat(it.getRect().y + it.getRect().height).isLessThanOrEqualTo(720));
    }
  }
}
