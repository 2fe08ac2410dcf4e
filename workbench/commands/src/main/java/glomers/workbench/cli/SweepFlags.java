package glomers.workbench.cli;

import glomers.workbench.console.UsageException;
import glomers.workbench.scenario.SeedRange;
import glomers.workbench.scenario.Settings;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The flags that run a scenario with many seeds. */
@HelpSection.In(HelpSection.SEARCH)
final class SweepFlags {
  @Option(
      names = "--seeds",
      paramLabel = "N|A..B",
      description = "Run seeds 0 to N-1, or A to B, in parallel, and summarize the results.")
  private Optional<String> seeds = Optional.empty();

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      description = "Split the seeds into N shards, and run only shard I, counting from 0.")
  private Optional<String> shard = Optional.empty();

  /** The seeds to run, if a flag gives them. */
  Optional<SeedRange> seeds(ScenarioFlags flags) {
    if (shard.isPresent() && seeds.isEmpty()) {
      throw new UsageException("--shard needs --seeds");
    }
    if (seeds.isPresent() && flags.value(Settings.SEED).isPresent()) {
      throw new UsageException("use --seed or --seeds, not both");
    }
    Optional<SeedRange> all =
        seeds.map(text -> checked("--seeds ", () -> SeedRangeText.range(text)));
    return all.map(whole ->
        shard
            .map(text -> checked("--shard ", () -> SeedRangeText.shard(whole, text)))
            .orElse(whole));
  }

  private static SeedRange checked(String flag, Supplier<SeedRange> range) {
    try {
      return range.get();
    } catch (IllegalArgumentException e) {
      throw new UsageException(flag + e.getMessage());
    }
  }
}
