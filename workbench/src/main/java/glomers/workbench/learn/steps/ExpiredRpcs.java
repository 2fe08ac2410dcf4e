package glomers.workbench.learn.steps;

import glomers.common.node.NodeProgram;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.program.SourceLines;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Looks in the nodes' logs for an answer that came when its RPC had expired, so that the sender
 * never took it. Confined to the event-loop thread.
 */
final class ExpiredRpcs implements NodeLog {
  private static final Pattern EXPIRED =
      Pattern.compile("request (\\d+) has expired: no (?:answer|reply) from \\S+ in (\\d+) ms");

  private static final Pattern IGNORED =
      Pattern.compile("ignored a reply from \\S+ to request (\\d+),.*", Pattern.DOTALL);

  private final Map<String, Long> expired = new TreeMap<>(); // milliseconds, by node and request
  private Optional<String> late = Optional.empty();

  /** What a program's RPCs have to do with messages that it sends for ever; empty if nothing. */
  static List<String> words(
      SystemUnderTest program, Supplier<NodeProgram> nodes, Scenario scenario) {
    ExpiredRpcs log = new ExpiredRpcs();
    Simulation.run(
        scenario, nodes, program.args(), call -> {}, Journal.NONE, log, EventLoop.virtual());
    List<String> words = new ArrayList<>();
    log.late.ifPresent(
        sentence -> {
          words.add(sentence);
          SourceLines.of(program).only(".rpc(").ifPresent(words::add);
        });
    return words;
  }

  @Override
  public void add(String node, long now, String text) {
    Matcher expiry = EXPIRED.matcher(text);
    Matcher reply = IGNORED.matcher(text);
    if (expiry.matches()) {
      expired.put(node + " " + expiry.group(1), Long.parseLong(expiry.group(2)));
    } else if (late.isEmpty() && reply.matches()) {
      late =
          Optional.ofNullable(expired.get(node + " " + reply.group(1)))
              .map(
                  millis ->
                      "The timeout of the RPC decides: the sender waits %d ms for a reply, and ignores any later one."
                          .formatted(millis));
    }
  }

  @Override
  public boolean wantsDebug() {
    return true;
  }
}
