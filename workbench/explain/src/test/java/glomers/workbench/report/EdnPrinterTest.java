package glomers.workbench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import us.bpsm.edn.Keyword;
import us.bpsm.edn.parser.Parsers;

class EdnPrinterTest {

  @Test
  void each_entry_has_a_line_and_the_types_of_a_real_maelstrom() {
    Map<String, Object> results =
        map(
            "valid?",
            "unknown",
            "latencies",
            map("0", 0L, "0.5", null),
            "ok-fraction",
            new BigDecimal("0.98"),
            "stale",
            List.of(7L, 8L));
    assertThat(EdnPrinter.print(results))
        .isEqualTo(
            """
            {
              :valid? :unknown
              :latencies {
                0 0
                0.5 nil
              }
              :ok-fraction 0.98
              :stale [7 8]
            }\
            """);
  }

  @Test
  void an_edn_reader_reads_what_it_prints() {
    String text = "tab\t, quotes \"'\", \\ and ヽ(‘ー`)ノ\r\n";
    Map<String, Object> given =
        map("key", text, "a key", List.of(-1L, true), "long", "x".repeat(100), "1", 2L);
    Object read =
        Parsers.newParser(Parsers.defaultConfiguration())
            .nextValue(Parsers.newParseable(EdnPrinter.print(given)));
    assertThat(read)
        .isEqualTo(
            Map.of(
                Keyword.newKeyword("key"),
                text,
                "a key",
                Arrays.asList(-1L, true),
                Keyword.newKeyword("long"),
                "x".repeat(100),
                1L,
                2L));
  }

  private static Map<String, Object> map(Object... keysAndValues) {
    Map<String, Object> map = new LinkedHashMap<>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      map.put((String) keysAndValues[i], keysAndValues[i + 1]);
    }
    return map;
  }
}
