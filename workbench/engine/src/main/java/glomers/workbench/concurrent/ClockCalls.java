package glomers.workbench.concurrent;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** Replaces the calls that read the machine's clock, or draw random numbers without a seed. */
public final class ClockCalls {
  /** The date at which every simulation begins. */
  private static final Instant EPOCH = Instant.parse("2025-01-01T00:00:00Z");

  private ClockCalls() {}

  /** As on a real machine, two calls never return the same number. */
  @Static(System.class)
  public static long nanoTime() {
    NodeThreads node = NodeThreads.current();
    node.lastNanoTime = Math.max(node.lastNanoTime + 1, node.host.nanoTime());
    return node.lastNanoTime;
  }

  @Static(System.class)
  public static long currentTimeMillis() {
    return now().toEpochMilli();
  }

  private static Instant now() {
    return EPOCH.plusNanos(NodeThreads.current().host.nanoTime());
  }

  @Static(InstantSource.class)
  public static InstantSource system() {
    return systemUTC();
  }

  @Static(Clock.class)
  public static Clock system(ZoneId zone) {
    InstantSource source = ClockCalls::now;
    return source.withZone(zone);
  }

  @Static(Clock.class)
  public static Clock systemUTC() {
    return system(ZoneOffset.UTC);
  }

  /** The machine's time zone must not change a run. */
  @Static(Clock.class)
  public static Clock systemDefaultZone() {
    return systemUTC();
  }

  @Static(ZoneId.class)
  public static ZoneId systemDefault() {
    return ZoneOffset.UTC;
  }

  @Static({Math.class, StrictMath.class})
  public static double random() {
    return NodeThreads.current().random.nextDouble();
  }

  @Static(RandomGenerator.class)
  public static RandomGenerator getDefault() {
    return new SplittableRandom(nextSeed());
  }

  @Static(UUID.class)
  public static UUID randomUUID() {
    // The fixed bits are the version, 4, and the variant.
    return new UUID((nextSeed() & ~0xf000L) | 0x4000L, (nextSeed() >>> 2) | Long.MIN_VALUE);
  }

  /** Supplies the seed that a call leaves out. */
  public static long nextSeed() {
    return NodeThreads.current().random.nextLong();
  }

  /** Supplies the generator that a call leaves out. */
  public static Random generator() {
    return OwnRandom.current();
  }
}
