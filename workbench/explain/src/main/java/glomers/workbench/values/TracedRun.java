package glomers.workbench.values;

import glomers.workbench.journal.MessageColumns;
import glomers.workbench.journal.Transmission;
import glomers.workbench.network.Crashes;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import glomers.workbench.values.Possession.Holding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * A run whose messages were read, so that values can be followed through it. Not thread-safe.
 *
 * @param nodes the names of the nodes, in their order
 * @param calls the operations of clients
 * @param messages the messages between nodes
 * @param possession which node had which value, and when
 * @param crashes what took values from nodes
 */
public record TracedRun(
    List<String> nodes,
    Calls calls,
    MessageColumns messages,
    Possession possession,
    Crashes crashes,
    FinalReads finalReads) {
  /**
   * Limit on starts of nodes times values. Above it, messages are not followed, because that would
   * take too much memory.
   */
  private static final long MAX_POSSESSIONS = 5_000_000;

  /** The memory for a run's messages, in bytes: a tenth of the heap, but at most 64 MiB. */
  private static final int ROOM = (int) Math.min(Runtime.getRuntime().maxMemory() / 10, 64 << 20);

  /** How many messages are read of a run without lost or stale values. */
  private static final long MAX_MESSAGES = 100_000;

  /**
   * Reads the messages: all of them if there are lost or stale values to explain, and otherwise the
   * first ones.
   *
   * @param journal the file of messages and their fates
   * @return empty if the run is too large
   */
  public static Optional<TracedRun> of(Outcome outcome, Path journal) throws IOException {
    boolean toExplain =
        outcome.completed()
            && !(outcome.workload().worstStale().isEmpty() && MissingValues.of(outcome).isEmpty());
    return of(outcome, journal, toExplain ? Long.MAX_VALUE : MAX_MESSAGES);
  }

  /**
   * Reads the first messages.
   *
   * @param most how many messages between nodes are read at most
   * @return empty if the run is too large
   */
  public static Optional<TracedRun> of(Outcome outcome, Path journal, long most)
      throws IOException {
    return of(outcome, journal, most, ROOM);
  }

  /** Likewise, but keeps only {@code room} bytes of the messages in memory. */
  static Optional<TracedRun> of(Outcome outcome, Path journal, long most, int room)
      throws IOException {
    List<String> nodes = outcome.scenario().nodeIds();
    Crashes crashes = new Crashes(outcome.injectedFaults());
    long starts = nodes.stream().mapToLong(node -> 1 + crashes.of(node).size()).sum();
    if (starts * outcome.workload().attempts() > MAX_POSSESSIONS) {
      return Optional.empty();
    }
    Calls calls = new Calls(outcome.history(), outcome.failures());
    HandlingTimes handling = new HandlingTimes(calls, outcome.injectedFaults());
    MessageColumns messages =
        new MessageColumns(journal, new LinkedHashSet<>(nodes), most, handling, room);
    boolean mayShare = messages.next() || !outcome.net().services().isEmpty();
    Possession possession = new Possession(nodes, calls, crashes, handling, mayShare);
    Carriers.find(messages, possession);
    return Optional.of(
        new TracedRun(nodes, calls, messages, possession, crashes, new FinalReads(outcome, calls)));
  }

  /**
   * Returns the intervals in which pages and pictures show that a node has a value. A final read
   * outweighs a delivered message: if it lacks the value, the last interval ends with the last read
   * that showed the value, or is left out if no read did.
   */
  public List<Holding> held(String node, long value) {
    List<Holding> held = new ArrayList<>(possession.shown(node, value));
    boolean lacks = finalReads.shown(node).filter(read -> !read.contains(value)).isPresent();
    if (lacks && !held.isEmpty() && held.getLast().until() == Possession.NEVER) {
      long from = held.remove(held.size() - 1).from();
      calls.readsOf(node).stream()
          .filter(read -> read.shows(value))
          .mapToLong(read -> read.end().orElseThrow().time())
          .filter(time -> time >= from)
          .max()
          .ifPresent(until -> held.add(new Holding(from, until)));
    }
    return held;
  }

  /** Returns the broadcasts that began at the instant of their node's crash, but came too late. */
  public List<ClientCall> broadcastsBehindCrashes() {
    return calls.all().stream()
        .filter(call ->
            call.begin().isBroadcast()
                && !call.worked()
                && !possession.handling.arrivedAtOnce(call))
        .filter(call ->
            crashes.of(call.node()).stream()
                .anyMatch(crash -> crash.begin() == call.begin().time()))
        .toList();
  }

  /** When the last of the messages that were read was delivered or lost; 0 if none was. */
  public long lastArrival() throws IOException {
    long last = 0;
    messages.rewind();
    while (messages.next()) {
      long arrived = messages.message().arrived();
      last = arrived == Transmission.NOT_YET ? last : Math.max(last, arrived);
    }
    return last;
  }
}
