package glomers.workbench.analyze.maelstrom;

import glomers.workbench.analyze.maelstrom.NetJournal.Event;
import glomers.workbench.analyze.maelstrom.NetJournal.Message;
import glomers.workbench.history.Operation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Topology;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * A summary of Maelstrom's network journal. The summary is needed to convert the messages, so it is
 * collected in a first pass. Not thread-safe.
 */
final class JournalSummary {
  private static final String HISTORY_MISMATCH =
      "net-journal does not match the operations in this history";

  /** The send time of each message that has not been received, keyed by message id. */
  final Map<Long, Long> unreceived = new HashMap<>();

  /** The time at which each node, client or service last sent a message. */
  final Map<String, Long> lastSent = new HashMap<>();

  /** The time at which each reply reached its client, keyed by [client, msg_id]. */
  final Map<List<?>, Long> replyTimes = new HashMap<>();

  /** The longest time that a delivered message was in flight, unless it waited for a restart. */
  long longestDelay;

  /** The starts of each node, in the order of the nodes' names in {@code init}. */
  final Map<String, List<Start>> starts = new LinkedHashMap<>();

  private final Map<Object, Event> broadcastsByValue = new HashMap<>();
  private List<String> nodes = List.of();
  private Object topology;

  /**
   * The arrival of {@code init} at a node.
   *
   * @param lastSent when the node's previous process last sent a message; 0 if there was none
   */
  record Start(long time, long lastSent) {}

  void add(Event event) {
    Message message = event.message();
    Map<?, ?> body = message.body();
    if (!event.isSend()) {
      Long sent = unreceived.remove(message.id());
      List<Start> own = starts.getOrDefault(message.dest(), new ArrayList<>());
      if (NodeNames.isClient(message.src()) && "init".equals(body.get("type"))) {
        own.add(new Start(event.time(), lastSent.getOrDefault(message.dest(), 0L)));
      }
      if (sent != null && (own.size() < 2 || own.getLast().time < sent)) {
        longestDelay = Math.max(longestDelay, event.time() - sent);
      }
      if (NodeNames.isClient(message.dest()) && body.get("in_reply_to") instanceof Long request) {
        replyTimes.putIfAbsent(List.of(message.dest(), request), event.time());
      }
      return;
    }
    unreceived.put(message.id(), event.time());
    lastSent.merge(message.src(), event.time(), Math::max);
    Object type = NodeNames.isClient(message.src()) ? body.get("type") : "";
    if ("init".equals(type) && body.get("node_ids") instanceof List<?> names) {
      nodes = names.stream().map(String::valueOf).toList();
      nodes.forEach(node -> starts.putIfAbsent(node, new ArrayList<>()));
    } else if ("topology".equals(type)) {
      topology = body.get("topology");
    } else if (Operation.BROADCAST.equals(type)) {
      // A node may forward the client's request unchanged, so keep only the first copy.
      broadcastsByValue.putIfAbsent(body.get("message"), event);
    }
  }

  /**
   * Estimates the journal time that corresponds to time 0 in the history. Each broadcast narrows
   * the estimate, because its request and reply must fall between its invocation and completion.
   *
   * @param operations the client operations in the history
   * @throws IOException if the journal has no broadcasts or does not match these operations
   */
  long origin(List<Operation> operations, IntFunction<String> nodeOf) throws IOException {
    long ok = operations.stream().filter(it -> it.type() == Operation.Type.OK).count();
    require(
        !broadcastsByValue.isEmpty(),
        "net-journal contains no broadcast, so its timestamps can't be aligned with the history");
    // Expect one reply per successful operation, plus each node's replies to init and topology.
    require(replyTimes.size() >= ok + 2L * nodes.size(), HISTORY_MISMATCH);
    long latest = Long.MAX_VALUE;
    long earliest = Long.MIN_VALUE;
    int invoked = 0;
    for (Operation operation : operations.stream().filter(Operation::isBroadcast).toList()) {
      Event request = broadcastsByValue.get(operation.broadcastValue());
      String node = nodeOf.apply(operation.process());
      require(request != null && request.message().dest().equals(node), HISTORY_MISMATCH);
      if (operation.type() == Operation.Type.INVOKE) {
        latest = Math.min(latest, request.time() - operation.time());
        invoked++;
      } else if (operation.type() == Operation.Type.OK) {
        Message requestMessage = request.message();
        Long replied =
            replyTimes.get(
                Arrays.asList(requestMessage.src(), requestMessage.body().get("msg_id")));
        require(replied != null, HISTORY_MISMATCH);
        earliest = Math.max(earliest, replied - operation.time());
      }
    }
    require(invoked == broadcastsByValue.size() && earliest <= latest, HISTORY_MISMATCH);
    return earliest == Long.MIN_VALUE ? latest : (earliest + latest) / 2;
  }

  /**
   * Returns a scenario builder with the run's nodes, topology and number of clients. The number of
   * clients is needed to work out which node each operation was sent to.
   *
   * @param finalReadCount the number of final reads (one per client)
   */
  ScenarioBuilder scenario(int finalReadCount) throws IOException {
    require(!nodes.isEmpty(), "net-journal has no init message");
    ScenarioBuilder scenario = ScenarioBuilder.of(Challenge.NONE).nodes(nodes);
    Arrays.stream(Topology.values())
        .filter(candidate -> candidate.neighbours(nodes).equals(topology))
        .forEach(scenario::topology);
    return scenario.concurrency(finalReadCount > 0 ? finalReadCount : nodes.size());
  }

  private static void require(boolean condition, String problem) throws IOException {
    if (!condition) {
      throw new IOException(problem);
    }
  }
}
