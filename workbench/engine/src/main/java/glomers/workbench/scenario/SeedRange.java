package glomers.workbench.scenario;

import static glomers.workbench.scenario.Arguments.require;

/**
 * A range of seeds. It can be split into shards that run on several machines. Immutable.
 *
 * @param first the first seed
 * @param last the last seed, inclusive
 */
public record SeedRange(long first, long last) {
  /** The most seeds that a range may have. */
  public static final long MAX_COUNT = 1_000_000_000;

  public SeedRange {
    require(last >= first, "must begin with the smaller seed, as in " + last + ".." + first);
    long more = last - first; // negative if there are too many for a long
    require(more >= 0 && more < MAX_COUNT, "must cover at most " + MAX_COUNT + " seeds");
  }

  /** The seeds from 0 to {@code count - 1}. */
  public static SeedRange count(long count) {
    require(count >= 1, "must be at least 1, but is " + count);
    return new SeedRange(0, count - 1);
  }

  /**
   * One of {@code count} shards, which together are the whole range. Their sizes differ by at most
   * one seed.
   *
   * @param index which shard, from 0
   * @throws IllegalArgumentException if there is no such shard, or a shard would be empty
   */
  public SeedRange shard(long index, long count) {
    require(
        index >= 0 && index < count,
        "counts from 0, so the first number in %s/%s must be less than the second"
            .formatted(index, count));
    require(
        count <= size(),
        "asks for %s shards, which is more than the number of seeds (%s)",
        count,
        size());
    return new SeedRange(first + size() * index / count, first + size() * (index + 1) / count - 1);
  }

  /** The number of seeds. */
  public long size() {
    return last - first + 1;
  }

  @Override
  public String toString() {
    return first + ".." + last;
  }
}
