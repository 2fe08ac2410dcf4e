package glomers.workbench.run;

import glomers.common.protocol.Body;
import glomers.workbench.cluster.Cluster;
import glomers.workbench.cluster.Cluster.NodeProcess;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingListener;
import glomers.workbench.finding.Phrases;
import glomers.workbench.message.Packet;
import glomers.workbench.run.watch.NodeAnswers;
import glomers.workbench.run.watch.Watcher;
import glomers.workbench.workload.AnswerCheck;
import glomers.workbench.workload.Client;
import glomers.workbench.workload.Client.Reply;
import java.util.ArrayList;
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

  private final Cluster cluster;
  private final PostMortem postMortem;
  private final Request request;
  private final Runnable whenDone;
  private final FindingListener onFailure;
  private final List<String> missing; // the nodes that have not replied
  private boolean over;

  /**
   * The request. Immutable.
   *
   * @param type its type
   * @param due the nodes that get it
   * @param timeoutNanos how long clients wait for a reply, in nanoseconds
   */
  record Request(String type, List<String> due, long timeoutNanos) {}

  /**
   * @param whenDone called when all nodes have answered
   * @param onFailure called at most once, with the failure; the test must end then
   */
  Initialization(
      Cluster cluster,
      PostMortem postMortem,
      Request request,
      Runnable whenDone,
      FindingListener onFailure) {
    this.cluster = cluster;
    this.postMortem = postMortem;
    this.request = request;
    missing = new ArrayList<>(request.due);
    this.whenDone = whenDone;
    this.onFailure = onFailure;
  }

  /**
   * Sends each node the request, once, and from a client of its own. As in Maelstrom, the client of
   * {@code init} is closed when it has the reply, and that of {@code topology} stays.
   */
  void send(Client.Factory clients, Function<String, Body> body) {
    for (String node : request.due) {
      Client client = clients.create();
      client.rpc(
          node,
          body.apply(node),
          request.timeoutNanos,
          reply -> {
            if (request.type.equals("init") && !(reply instanceof Reply.Timeout)) {
              client.close();
            }
            answered(node, reply);
          });
    }
  }

  /** A request to a node has ended. */
  void answered(String node, Reply reply) {
    if (reply instanceof Reply.Answer answer) {
      Optional<AnswerCheck.Violation> fault = AnswerCheck.check(request.type, answer.packet());
      fault.ifPresent(wrong -> fail(node, wrong.text() + "."));
      if (fault.isEmpty() && missing.remove(node) && missing.isEmpty() && !over) {
        whenDone.run();
      }
    } else if (reply instanceof Reply.Refusal refusal) {
      fail(node, "answered " + request.type + " with " + refusal.inWords() + ".");
    } else {
      giveUp(); // at once, so that the post-mortem sees a reply that is only late
    }
  }

  /** If the message was meant as an answer to this request, the failure is reported at once. */
  @Override
  public void unmatched(Packet answer) {
    if (answer.type().equals(request.type + "_ok")) {
      fail(
          answer.src(),
          "sent %s_ok, which answers no request: %s: %s."
              .formatted(
                  request.type, NodeAnswers.due(answer, "the " + request.type), answer.text()));
    }
  }

  /** The nodes have crashed, and need not answer. */
  void cancel() {
    over = true;
  }

  private void fail(String node, String text) {
    if (!over) {
      over = true;
      onFailure.add(node, kind(true), node + " " + text + cluster.lastWords(node));
    }
  }

  private void giveUp() {
    if (!over) {
      over = true;
      List<String> silent = List.copyOf(missing);
      String first = silent.get(0);
      String text =
          text(silent, request.due.size()); // before the post-mortem closes a node's input
      postMortem.examine(
          List.of(first),
          () ->
              onFailure.add(
                  first,
                  kind(postMortem.isDone(first)),
                  text + postMortem.words(first, slow(silent))));
    }
  }

  /**
   * What is missing.
   *
   * @param forGood whether more time would not bring it
   */
  private FindingKind kind(boolean forGood) {
    if (request.type.equals("init")) {
      return forGood ? FindingKind.NEVER_INIT_OK : FindingKind.NO_INIT_OK;
    }
    return forGood ? FindingKind.NEVER_TOPOLOGY_OK : FindingKind.NO_TOPOLOGY_OK;
  }

  private String text(List<String> nodes, int all) {
    boolean live =
        nodes.stream()
            .allMatch(node -> cluster.process(node).filter(NodeProcess::lives).isPresent());
    String which = all == 1 ? "" : " (%d of %d nodes)".formatted(nodes.size(), all);
    String living =
        nodes.size() == 1
            ? " Its process is still running."
            : " Their processes are still running.";
    return "%s did not answer %s within %d s%s.%s"
        .formatted(
            Phrases.some(nodes, NAMED),
            request.type,
            TimeUnit.NANOSECONDS.toSeconds(request.timeoutNanos),
            which,
            live ? living : "");
  }

  private String slow(List<String> silentNodes) {
    boolean possible =
        request.type.equals("init")
            && silentNodes.size() == request.due.size()
            && !cluster
                .process(silentNodes.get(0))
                .map(NodeProcess::hasUnfinishedLine)
                .orElse(false);
    return possible && !postMortem.heldBack(silentNodes.get(0))
        ? " Or, as no node answered, the program may need longer to start."
        : "";
  }
}
