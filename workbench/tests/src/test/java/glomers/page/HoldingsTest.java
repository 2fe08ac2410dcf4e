package glomers.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks against the journal who had each value when, and from whom, in runs with crashes. */
@Tag("slow")
class HoldingsTest {
  /** Returns the disagreements, and how many nodes crashed at the instant when they got a value. */
  private static final String CHECK =
      """
      const journal = arguments[0].trim().split("\\n").map((line) => JSON.parse(line));
      const modules = ["run", "journey"].map((name) => import(`glomers/${name}`));
      return Promise.all(modules).then(([{ Run }, { journeyOf }]) => {
        const run = Run.ofPage();
        const wrong = [];
        let instants = 0;
        for (const value of run.values.columns.value) {
          for (const { name, node, had, from } of journeyOf(run, value)) {
            const expect = (what, got, expected) => got === expected || wrong.push(`${name}, value ${value}: ${what} ${got}, not ${expected}`);
            const arrivals = journal.filter(({ dest, received, body }) => dest === name && received !== undefined && body.message === value);
            const times = arrivals.map(({ received }) => Math.floor(received / 1000));
            const held = run.values.held(node, value);
            expect("had it at", had, times[0] ?? Infinity);
            expect("got it from", run.nodes[from] ?? from, arrivals[0]?.src.replace(/^c.*/, "a client") ?? null);
            for (const time of times) {
              const crashes = run.faults.filter(({ down, begin }) => down.includes(node) && begin >= time).map(({ begin }) => begin);
              const until = held.findLast(([since]) => since <= time)?.[1];
              expect(`held it from ${time} until`, until, Math.min(...crashes));
              instants += crashes.includes(time) ? 1 : 0;
            }
          }
        }
        return [wrong.slice(0, 10), instants];
      });
      """;

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3c-flood --challenge crash --seed 1",
        "3c-flood --challenge crash --latency 20 --seed 2",
        "3c-origin --challenge crash --nemesis crash,blackout --seed 3",
        "crash-disk --seed 1",
        "crash-disk --latency 100 --seed 4"
      })
  void the_page_agrees_with_the_journal(String arguments) throws Exception {
    Path report = Report.pageOf(directory, "simulate " + arguments);
    try (Browser page = Browser.open(report)) {
      List<?> result =
          (List<?>) page.run(CHECK, Files.readString(report.resolveSibling("messages.jsonl")));
      assertThat((List<?>) result.get(0)).isEmpty();
      assertThat((Long) result.get(1)).as("crashes at the instant of an arrival").isPositive();
    }
  }

  @Test
  void a_node_that_crashes_in_a_handler_had_the_value_until_then() throws Exception {
    Files.writeString(
        directory.resolve("crash.json"),
        """
        {"node-count": 3, "operations": [{"at": "1 s", "node": "n0", "broadcast": 7}],
         "faults": [{"fault": "crash", "from": "1 s", "to": "2 s", "nodes": ["n0"], "at-output": 3}]}
        """);
    try (Browser page =
        Browser.open(Report.pageOf(directory, "simulate 3c-flood --scenario crash.json"))) {
      page.select("pick-value", 7);
      assertThat(page.texts(".panel").get(0))
          .contains(
              "1.000 s (sent by a client)",
              "until n0 crashed at 1.000 s; had the value again from 2.500 s");
      assertThat(page.count("line.had[data-node=n0]")).isEqualTo(2);
    }
  }
}
