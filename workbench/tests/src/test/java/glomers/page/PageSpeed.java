package glomers.page;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Measures how fast the page of a run with more than 100,000 messages answers, and prints a table.
 * No build runs it, because a busy machine would fail it. Each answer is the first one of a browser
 * that was just started.
 *
 * <pre>{@code
 * mvn -q -pl workbench/tests -am test -Dtest=PageSpeed -Dsurefire.failIfNoSpecifiedTests=false
 * tail -11 workbench/tests/target/surefire-reports/glomers.page.PageSpeed-output.txt
 * }</pre>
 */
final class PageSpeed {
  private static final int ROUNDS = 3;

  /** What a reader chooses, by form control; a time is chosen with a button. */
  private static final Map<String, String> CHOICES =
      Map.of(
          "value", "choose('pick-value', 40)",
          "node", "choose('pick-node', 7)",
          "type", "choose('pick-type', 'broadcast_ok')",
          "time", "document.querySelector('#diagram [aria-label=\"Zoom in\"]').click()");

  /** Returns when the next frame after a choice was drawn, and when all of the page was. */
  private static final String ANSWER =
      """
      const choose = (id, value) => {
        const control = document.getElementById(id);
        control.value = value;
        control.dispatchEvent(new Event("change"));
      };
      const frame = () => new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
      return (async () => {
        document.getElementById("diagram").scrollIntoView();
        await new Promise((done) => setTimeout(done, 300));
        await frame();
        const begin = performance.now();
        const next = frame();
        %s;
        await next;
        const answered = performance.now() - begin;
        while (document.documentElement.dataset.ready !== "true") await frame();
        return [answered, performance.now() - begin];
      })();
      """;

  @Test
  void measure() throws Exception {
    Report report =
        Report.of("simulate", "3c", "--challenge", "3d", "--time-limit", "2", "--seed", "1");
    Map<String, List<Double>> times = new LinkedHashMap<>();
    for (int round = 0; round < ROUNDS; round++) {
      for (String choice : List.of("value", "node", "type", "time")) {
        Browser page = Browser.open(report.page());
        add(times, "ready", page.run("return performance.now()"));
        List<?> answer = (List<?>) page.run(ANSWER.formatted(CHOICES.get(choice)));
        add(times, "choose a " + choice + ": what is on the screen", answer.get(0));
        add(times, "choose a " + choice + ": the whole page", answer.get(1));
        page.quit();
      }
    }
    System.out.printf(
        Locale.ROOT,
        "a page of %,d messages, %.1f MB%n%-44s %6s  %7s%n",
        report.results().at("/net/servers/send-count").asLong(),
        Files.size(report.page()) / 1e6,
        "",
        "median",
        "slowest");
    times.forEach((what, all) -> {
      List<Double> sorted = all.stream().sorted().toList();
      System.out.printf(
          Locale.ROOT,
          "%-44s %3.0f ms  %4.0f ms%n",
          what,
          sorted.get(sorted.size() / 2),
          sorted.get(sorted.size() - 1));
    });
  }

  private static void add(Map<String, List<Double>> times, String what, Object millis) {
    times.computeIfAbsent(what, added -> new ArrayList<>()).add(((Number) millis).doubleValue());
  }
}
