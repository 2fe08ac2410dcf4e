package glomers.docs;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.MessageCodec;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.SeedRange;
import glomers.workbench.text.DeepJson;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.core.StreamReadConstraints;

/** The manual's table of limits has the numbers that the code enforces. */
class LimitsTableTest {
  private static final Pattern AMOUNT = Pattern.compile(" ([0-9][0-9,.]*)( KiB| MiB)?");

  private record Row(String subject, List<Double> limits) {}

  @Test
  void each_row_has_the_limits_in_the_code() throws Exception {
    assertThat(table())
        .containsExactly(
            row("`--node-count`", Scenario.MAX_NODES),
            row("`--concurrency`", constant("scenario.Scenario", "MAX_CLIENTS")),
            row(
                "`--rate`",
                constant("scenario.Scenario", "MIN_RATE"),
                constant("scenario.Scenario", "MAX_RATE")),
            row("`--time-limit`, `--nemesis-interval`", Scenario.MAX_SECONDS),
            row("`--latency`, `--topology-delay`", Scenario.MAX_LATENCY_MILLIS),
            row(
                "faults: `--time-limit` divided by `--nemesis-interval`",
                constant("scenario.Scenario", "MAX_FAULTS")),
            row("operations in a test", constant("workload.BroadcastWorkload", "MAX_OPERATIONS")),
            row("`--seeds`", SeedRange.MAX_COUNT),
            row("`--test-count`", constant("cli.TestCommand", "MAX_COUNT")),
            row("a `--scenario` file", constant("scenario.file.ScenarioFile", "MAX_BYTES")),
            row(
                "a line on a process's STDOUT",
                constant("cluster.process.Limits", "TOTAL_LINES"),
                constant("cluster.process.Limits", "MIN_BYTES"),
                MessageCodec.MAX_LINE_BYTES),
            row(
                "messages in flight between nodes",
                constant("network.Network", "MAX_IN_FLIGHT"),
                constant("network.Network", "MAX_BYTES_IN_FLIGHT")),
            row(
                "levels of nesting",
                DeepJson.MAX_DEPTH,
                DeepJson.ofRecords().build().streamReadConstraints().getMaxNestingDepth(),
                StreamReadConstraints.DEFAULT_MAX_DEPTH),
            row(
                "memory, including simulated nodes",
                heapSize("ErgoHeapSizeLimit=([0-9]+)g") << 30,
                heapSize("-Xmx([0-9]+)m") << 20));
  }

  private static Row row(String subject, Number... limits) {
    return new Row(subject, Stream.of(limits).map(Number::doubleValue).toList());
  }

  private static List<Row> table() throws IOException {
    return Files.readAllLines(Path.of("../../docs/reference/test.md")).stream()
        .dropWhile(line -> !line.equals("| what | limit |"))
        .skip(2)
        .takeWhile(line -> line.startsWith("|"))
        .map(line -> line.split("\\|", -1))
        .map(cells -> new Row(cells[1].strip(), amounts(cells[2])))
        .toList();
  }

  /** Returns the numbers in a cell, with sizes converted to bytes. */
  private static List<Double> amounts(String cell) {
    return AMOUNT
        .matcher(cell)
        .results()
        .map(amount -> {
          int unit =
              amount.group(2) == null ? 1 : amount.group(2).equals(" KiB") ? 1 << 10 : 1 << 20;
          return Double.parseDouble(amount.group(1).replace(",", "")) * unit;
        })
        .toList();
  }

  /** Reads a constant of the workbench by reflection, so that it need not be public. */
  private static Number constant(String type, String name) throws ReflectiveOperationException {
    Field field = Class.forName("glomers.workbench." + type).getDeclaredField(name);
    field.setAccessible(true);
    return (Number) field.get(null);
  }

  private static long heapSize(String pattern) throws IOException {
    Matcher heap = Pattern.compile(pattern).matcher(Files.readString(Path.of("../../glomers")));
    assertThat(heap.find()).as("the launcher has a default heap size").isTrue();
    return Long.parseLong(heap.group(1));
  }
}
