package glomers.workbench.values;

import static glomers.workbench.values.TransmissionText.seconds;

import glomers.workbench.journal.Transmission;
import java.util.List;
import java.util.Optional;

/** Says how a stale value finally reached a node that did not have it in time. */
final class Arrival {
  /** Maximum number of hops of a route that are listed: enough for a line of 25 nodes. */
  private static final int MAX_HOPS = 24;

  private Arrival() {}

  static String of(String node, Question question, Calls calls, Dissemination dissemination) {
    List<Transmission> path = dissemination.pathTo(node);
    return path.isEmpty()
        ? asked(node, question, calls)
            .or(() -> firstRead(node, question, calls))
            .orElseGet(() -> neverRead(node, question, calls))
        : route(node, path) + pause(path.getLast(), dissemination);
  }

  private static String pause(Transmission hop, Dissemination dissemination) {
    long handled = dissemination.handledAt(hop);
    return handled == hop.arrived() || handled == Possession.NEVER
        ? ""
        : " But " + hop.dest() + " was paused until " + seconds(handled) + ".";
  }

  private static String route(String node, List<Transmission> path) {
    if (path.size() == 1) {
      Transmission hop = path.get(0);
      return node + " got it at " + seconds(hop.arrived()) + ", from " + hop.src() + ".";
    }
    List<String> hops =
        path.stream()
            .skip(Math.max(0, path.size() - MAX_HOPS))
            .map(hop -> hop.link() + " at " + seconds(hop.arrived()))
            .toList();
    String end =
        hops.size() == path.size()
            ? ""
            : " (the last " + hops.size() + " of " + path.size() + " hops)";
    return "It finally reached " + node + " by this route: " + String.join(", ", hops) + end + ".";
  }

  private static Optional<String> asked(String node, Question question, Calls calls) {
    return calls.broadcastsOf(question.value()).stream()
        .filter(call -> call.node().equals(node))
        .findFirst()
        .map(call -> node + " itself was asked to broadcast it at " + call.began() + ".");
  }

  private static Optional<String> firstRead(String node, Question question, Calls calls) {
    return calls.readsOf(node).stream()
        .filter(read -> read.shows(question.value()))
        .findFirst()
        .map(read -> node + " first showed it in the read at " + read.began() + ".");
  }

  private static String neverRead(String node, Question question, Calls calls) {
    List<ClientCall> later =
        calls.readsOf(node).stream()
            .filter(read -> read.begin().time() > question.before())
            .toList();
    if (later.isEmpty()) {
      return "No client read from " + node + " again.";
    }
    return later.stream().anyMatch(ClientCall::isReadThatWorked)
        ? "No later read from " + node + " showed it either."
        : "No later read from " + node + " succeeded.";
  }
}
