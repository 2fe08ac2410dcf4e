package glomers.workbench.network;

import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.Fault.Effect;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A fault that was injected into the network: when it began and ended, its effect on messages
 * between nodes, and how many it affected. Confined to the event-loop thread.
 */
public final class InjectedFault {
  private final Fault fault;
  private final int number;
  private final String name;
  private final long from;
  private long begin;
  private final Effect effect;
  private final Map<String, List<String>> unsynced = new LinkedHashMap<>(); // by node
  private final Map<String, Long> ownEnds = new LinkedHashMap<>(); // by node
  private OptionalLong end = OptionalLong.empty();
  private long affected;

  /**
   * @param number counts the faults of this kind from 1
   * @param begin when it began, in nanoseconds since the operations began
   */
  public InjectedFault(Fault fault, int number, long begin, Effect effect) {
    this.fault = fault;
    this.number = number;
    this.name = fault.kind() + " " + number;
    this.from = begin;
    this.begin = begin;
    this.effect = effect;
  }

  /** The description of the fault. */
  public Fault fault() {
    return fault;
  }

  /** Whether the fault is of this kind. */
  public boolean is(Fault.Kind kind) {
    return fault.kind() == kind;
  }

  public int number() {
    return number;
  }

  /** Its kind and number, such as {@code partition 2}. */
  public String name() {
    return name;
  }

  /** A description for people, without kind and number. */
  public String detail() {
    return fault.detail();
  }

  /** When the nemesis began it: a crash in a handler follows later. */
  public long from() {
    return from;
  }

  /** When it began, in nanoseconds since the operations began. */
  public long begin() {
    return begin;
  }

  /** When it ended, in nanoseconds since the operations began; empty if it has not. */
  public OptionalLong end() {
    return end;
  }

  /** When it ended for a node; {@code Long.MAX_VALUE} if it has not. */
  public long endFor(String node) {
    return ownEnds.getOrDefault(node, end.orElse(Long.MAX_VALUE));
  }

  /** Records that it ends at another time for one node, unless such a time is already known. */
  public void endFor(String node, long time) {
    ownEnds.putIfAbsent(node, time);
  }

  /** The number of messages, or paused nodes, that it affected. */
  public long affected() {
    return affected;
  }

  /** Counts one more affected message or node. */
  public void affect() {
    affected++;
  }

  /** Records that it begins only now, in nanoseconds since the operations began. */
  public void begin(long now) {
    begin = now;
  }

  /** Records the lines that a node had stored and not synced when it crashed. */
  public void unsynced(String node, List<String> lines) {
    unsynced.put(node, lines);
  }

  /** What a node had stored and not synced when it crashed. */
  public List<String> unsynced(String node) {
    return unsynced.getOrDefault(node, List.of());
  }

  /** Records its end, in nanoseconds since the operations began. */
  public void end(long now) {
    end = OptionalLong.of(now);
  }

  boolean stops(String src, String dest) {
    return counted(effect.stops(src, dest));
  }

  long slowed(long latencyNanos) {
    long slowed = effect.slowed(latencyNanos);
    counted(slowed != latencyNanos);
    return slowed;
  }

  boolean duplicates() {
    return counted(effect.duplicates());
  }

  boolean reorders() {
    return counted(effect.reorders());
  }

  private boolean counted(boolean isAffected) {
    affected += isAffected ? 1 : 0;
    return isAffected;
  }
}
