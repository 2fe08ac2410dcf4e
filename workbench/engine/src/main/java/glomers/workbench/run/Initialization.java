package glomers.workbench.run;

import glomers.common.protocol.Body;
import glomers.workbench.cluster.Silence;
import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Located;
import glomers.workbench.finding.Phrases;
import glomers.workbench.message.Packet;
import glomers.workbench.run.watch.NodeAnswers;
import glomers.workbench.run.watch.Watcher;
import glomers.workbench.workload.AnswerCheck;
import glomers.workbench.workload.Client;
import glomers.workbench.workload.Client.Reply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * One request, {@code init} or {@code topology}, that every node must answer before the test
 * continues. A wrong reply ends the test at once. Missing replies are reported together, with the
 * likely cause. Used once. Confined to the event-loop thread.
 */
final class Initialization implements Watcher {
  /** The maximum number of silent nodes that are named. */
  private static final int NAMED = 5;

  private final String type;
  private final int all; // how many nodes get it
  private final long timeoutNanos;
  private final Watchers watchers;
  private final Runnable whenDone;
  private final List<String> missing; // the nodes that have not replied
  private boolean over;

  /**
   * @param whenDone called when all nodes have answered
   */
  Initialization(
      String type,
      Collection<String> nodes,
      long timeoutNanos,
      Watchers watchers,
      Runnable whenDone) {
    this.type = type;
    this.timeoutNanos = timeoutNanos;
    this.watchers = watchers;
    this.whenDone = whenDone;
    all = nodes.size();
    missing = new ArrayList<>(nodes);
  }

  /**
   * Sends each node the request, once, and from a client of its own. As in Maelstrom, the client of
   * {@code init} is closed when it has the reply, and that of {@code topology} stays.
   */
  Initialization send(Client.Factory clients, Function<String, Body> body) {
    for (String node : List.copyOf(missing)) {
      Client client = clients.create();
      client.rpc(node, body.apply(node), timeoutNanos, reply -> answered(node, client, reply));
    }
    return this;
  }

  private void answered(String node, Client client, Reply reply) {
    if (type.equals("init") && !(reply instanceof Reply.Timeout)) {
      client.close();
    }
    if (reply instanceof Reply.Answer answer) {
      Optional<AnswerCheck.Violation> fault = AnswerCheck.check(type, answer.packet());
      fault.ifPresent(wrong -> fail(node, wrong.text() + "."));
      if (fault.isEmpty() && missing.remove(node) && missing.isEmpty() && !over) {
        whenDone.run();
      }
    } else if (reply instanceof Reply.Refusal refusal) {
      fail(node, "answered " + type + " with " + refusal.inWords() + ".");
    } else {
      giveUp(); // at once, so that the post-mortem sees a reply that is only late
    }
  }

  /** If the message was meant as an answer to this request, the failure is reported at once. */
  @Override
  public void unmatched(Packet answer) {
    if (answer.type().equals(type + "_ok")) {
      fail(
          answer.src(),
          "sent a reply that matches no request: %s. %s."
              .formatted(answer.text(), NodeAnswers.due(answer, "the " + type + " request")));
    }
  }

  /** The nodes have crashed, and need not answer. */
  void cancel() {
    over = true;
  }

  private void fail(String node, String text) {
    if (!over) {
      over = true;
      watchers.abort(node, kind(), Located.sentences(node + " " + text, watchers.lastWords(node)));
    }
  }

  private void giveUp() {
    if (!over) {
      over = true;
      List<String> silent = List.copyOf(missing);
      String first = silent.get(0);
      watchers.examine(
          List.of(first), silences -> watchers.abort(finding(silent, silences.apply(first))));
    }
  }

  private Finding finding(List<String> silent, Silence silence) {
    String which = all == 1 ? "" : " (%s of %s nodes)".formatted(silent.size(), all);
    long seconds = TimeUnit.NANOSECONDS.toSeconds(timeoutNanos);
    boolean isExplained = silence.isCertain() || silence.heldBack().isPresent();
    boolean mayStart = type.equals("init") && silent.size() == all && !isExplained;
    // The cause is about one node, which it may just call "it".
    boolean needsSubject =
        silent.size() > 1
            && !silence.cause().text().isEmpty()
            && silence.form() != Silence.Form.NAMES_NODE;
    Located text =
        Located.sentences(
            "%s%s did not answer %s within %s s."
                .formatted(Phrases.some(silent, NAMED), which, type, seconds),
            needsSubject ? "The workbench examined " + silent.get(0) + "." : "",
            silence.cause(),
            silence.guess(),
            mayStart ? "The program may simply need longer to start." : "",
            silence.lastWords());
    Excuse excuse =
        Excuse.anyTime(
            silence.isCertain() ? Excuse.NEVER : Math.min(silence.delayNanos(), Excuse.UNSEEN));
    return new Finding(kind(), Optional.of(silent.get(0)), text, excuse);
  }

  private FindingKind kind() {
    return type.equals("init") ? FindingKind.NO_INIT_OK : FindingKind.NO_TOPOLOGY_OK;
  }
}
