package glomers.workbench.play;

import glomers.workbench.console.UserException;
import glomers.workbench.game.Exploration;
import glomers.workbench.game.ExplorationResult;
import glomers.workbench.report.Row;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Looks for a win for a player who gives up. Only the latest search runs. Thread-safe. */
final class SearchJob {
  private static final long REPORT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final Opponent opponent;
  private final AtomicLong started = new AtomicLong();

  SearchJob(Opponent opponent) {
    this.opponent = opponent;
  }

  /**
   * Searches against the saved version of the program. {@code types.js} describes the reports.
   *
   * @param page receives each report. If it throws because the page has gone, the search ends
   */
  void run(Consumer<Map<String, Object>> page) {
    long number = started.incrementAndGet();
    try {
      Opponent.Version version = opponent.latest();
      page.accept(
          Map.of(
              "version",
              version.id(),
              "slow",
              ExplorationText.slowness(version.system()).orElse("")));
      if (version.problem().isPresent()) {
        throw new UserException(version.problem().get());
      }
      long[] due = {System.nanoTime()};
      Exploration exploration = opponent.exploration(version);
      exploration.onProgress(text -> {
        if (started.get() != number) {
          throw new CancellationException("This search has ended, because another one has begun.");
        } else if (System.nanoTime() - due[0] >= 0) {
          due[0] = System.nanoTime() + REPORT_NANOS;
          requireUnchanged(version);
          page.accept(Map.of("progress", text));
        }
      });
      ExplorationResult explored = exploration.run();
      requireUnchanged(version);
      Map<String, Object> result = ExplorationText.json(exploration, explored);
      result.put("coverage", ExplorationText.coverage(explored).stream().map(Row::text).toList());
      page.accept(Map.of("result", result));
    } catch (UserException | CancellationException e) {
      page.accept(Map.of("error", e.getMessage()));
    } catch (RuntimeException | OutOfMemoryError e) {
      page.accept(Map.of("error", "The workbench could not finish the search: " + e));
    }
  }

  /** Ends the search if the program was saved, because the result would be about old code. */
  private void requireUnchanged(Opponent.Version version) {
    if (!opponent.isSaved(version)) {
      throw new CancellationException(
          "The program has changed, so the search has ended. Start it again to search the new version.");
    }
  }
}
