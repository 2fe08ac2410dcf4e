package glomers.workbench.analyze.history;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.checker.CheckResult;
import glomers.workbench.history.Operation;
import glomers.workbench.report.EdnPrinter;
import glomers.workbench.report.Results;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import us.bpsm.edn.TaggedValue;
import us.bpsm.edn.parser.Parsers;

/** A history that the real Maelstrom stored gets the results that it stored beside it. */
class RealStoresTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "m3b-part",
        "m3c",
        "conc2",
        "toponone",
        "sync",
        "wrongreply",
        "debugprint",
        "node3a.py",
        "node.py",
        "nogp"
      })
  void a_history_gets_the_real_results_key_by_key(String store) throws Exception {
    Map<String, Object> real =
        edn(new InputStreamReader(open(store, "results"), StandardCharsets.UTF_8));
    Files.copy(open(store, "history"), directory.resolve("history.edn"));
    List<Operation> history = new ArrayList<>();
    HistoryReader.read(directory, history::add);
    Map<String, Object> ours =
        edn(
            new StringReader(
                EdnPrinter.print(
                    Results.of(CheckResult.of(history), List.of(), List.of(), "again"))));
    for (String key : List.of(":stats", ":availability", ":workload")) {
      assertThat(ours.get(key)).as(key).isEqualTo(real.get(key));
    }
    boolean plotted = !real.get(":perf").toString().contains(":unknown");
    assertThat(ours.get(":valid?")).isEqualTo(plotted ? real.get(":valid?") : true);
  }

  private static InputStream open(String store, String name) throws IOException {
    String resource = "/stores/" + store + "/" + name + ".edn.gz";
    return new GZIPInputStream(
        Objects.requireNonNull(RealStoresTest.class.getResourceAsStream(resource), resource));
  }

  @SuppressWarnings("unchecked") // a results map
  private static Map<String, Object> edn(Reader text) throws IOException {
    return (Map<String, Object>)
        plain(
            Parsers.newParser(Parsers.defaultConfiguration())
                .nextValue(Parsers.newParseable(new ClojureFilter(new BufferedReader(text)))));
  }

  /** Without tags, and without {@code :final? true}, which only the real one writes. */
  private static Object plain(Object value) {
    if (value instanceof TaggedValue tagged) {
      return plain(tagged.getValue());
    }
    if (value instanceof Map<?, ?> map) {
      Map<String, Object> plain = new LinkedHashMap<>();
      map.forEach((key, entry) -> plain.put(String.valueOf(key), plain(entry)));
      plain.remove(":final?");
      return plain;
    }
    if (value instanceof Collection<?> collection) {
      return collection.stream().map(RealStoresTest::plain).toList();
    }
    return value instanceof Boolean ? value : String.valueOf(value);
  }
}
