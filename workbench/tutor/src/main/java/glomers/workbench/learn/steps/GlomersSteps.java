package glomers.workbench.learn.steps;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.learn.steps.RealRun.Trait;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.threads.races.Sharing;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** The steps that lead to the Gossip Glomers challenges 3a to 3e, in order. */
final class GlomersSteps {
  static final String CONCURRENT = "concurrent";

  private static final String TARGETS_TASK =
      " A partition may delay values, but every value must still reach every node.";
  private static final String TOPOLOGY_HINT =
      "The suggested topology is a grid, but a node may choose its own neighbours from node_ids.";
  private static final String PARTITION_HINT =
      "If a partition stops a value partway along its route, which node resends that value?";

  static final List<Step> ALL =
      List.of(
          new Step(
              "init",
              Challenge.C3A,
              "answers init",
              new Guide(
                      "A node's first message is init, which contains the node's own name and the"
                          + " names of all nodes. Answer it with init_ok.",
                      List.of(
                          "What does your program write when init arrives, and to whom?",
                          "A reply goes to the src of the request, and its in_reply_to is the"
                              + " request's msg_id.",
                          "Pipe an init into your program by hand, and check its output carefully."
                              + " The reply must be one line, ending with a newline."))
                  .withJavaHint("StdioNode.main answers init for you. Does your main call it?"),
              new ConversationCheck("topology")),
          new Step(
              "topology",
              Challenge.C3A,
              "acknowledges topology",
              new Guide(
                      "Next, a topology message suggests neighbours for each node."
                          + " Answer it with topology_ok. You can ignore the suggestion.",
                      List.of(
                          "Your program receives a topology request. Which line of your code sends"
                              + " the reply?"))
                  .withJavaHint(
                      "node.reply(request, body) answers a request. Which record in Body represents"
                          + " topology_ok?"),
              new ConversationCheck("read")),
          new Step(
              "stores",
              Challenge.C3A,
              "stores values and reads them back",
              new Guide(
                      "A broadcast carries a value: store it, and answer with broadcast_ok. A read"
                          + " asks for all values: answer with a read_ok that lists them.",
                      List.of(
                          "Follow one value by hand: which line stores it, and which returns it?",
                          "Don't acknowledge a broadcast until its value can be read.",
                          "Compare the fields of each reply with those on the challenge's page."))
                  .withJavaHint(
                      "node.reply(request, body) answers a request. What arguments do the records"
                          + " BroadcastOk and ReadOk take?"),
              check(1, seed -> Scenarios.conversation(), Scenarios.conversation())),
          new Step(
                  CONCURRENT,
                  Challenge.C3A,
                  "keeps every value under concurrent requests",
                  new Guide(
                          "Many clients send requests at the same time%s. Your node must still keep"
                              + " every value, and answer each read with a complete list.",
                          List.of(
                              "Which fields do your handlers share, and what happens if two"
                                  + " handlers use the same field at once?",
                              "While one handler iterates over a list, what other code can change"
                                  + " that list?",
                              "Each client numbers its own requests, so two requests may have the"
                                  + " same msg_id."))
                      .withJavaHint(
                          "Read about synchronized and the collections in java.util.concurrent."
                              + " Which lines must run as one atomic step?"),
                  Check.All.of(
                      MistakeCheck.race(Sharing.CLIENTS),
                      MistakeCheck.interleaving(Sharing.CLIENTS),
                      new ScenarioCheck(
                          1,
                          seed -> Scenarios.atOnce(),
                          List.of(RealRun.of(Scenarios.rush()).with(Trait.ALONE)))))
              .about(FindingKind.DATA_RACE)
              .beyond(
                  "in which a single client sends one request at a time",
                  failure -> !failure.context().needsOneClient()),
          Step.solving(
              Challenge.C3A,
              new Guide(
                  "The challenge has one node and ten requests per second. The last"
                      + " read must show every value that was acknowledged.",
                  List.of(
                      "Your program passed the shorter runs. Does any of its state grow or change"
                          + " over time?",
                      "Run the \"to repeat it\" command. What is the first problem it reports?")),
              RealRun.of(Scenarios.shortly(Challenge.C3A, 5))),
          new Step(
                  "peers",
                  Challenge.C3B,
                  "sends values to its peers",
                  new Guide(
                          "There are several nodes, but a client sends each value to only one. The value must"
                              + " reach all the other nodes, even if values arrive in quick"
                              + " succession.",
                          List.of(
                              "A node doesn't know the names of the other nodes until init"
                                  + " arrives. A node's neighbours in the topology may not include"
                                  + " every other node.",
                              "What does a node do with a value that comes from another node?"))
                      .withJavaHint(
                          "node.peers() lists the other nodes, and node.send(name, body) sends a"
                              + " message to one of them."),
                  Check.All.of(
                      MistakeCheck.race(Sharing.PEERS),
                      check(20, Scenarios::peers, Scenarios.peers(5)),
                      MistakeCheck.interleaving(Sharing.PEERS, FindingKind.DUPLICATE_IN_READ)))
              .about(FindingKind.SENDS_TO_ITSELF),
          new Step(
                  "lines",
                  Challenge.C3B,
                  "reads a long line that arrives in pieces",
                  new Guide(
                      "A message can be very long, and one read of STDIN may return only part of"
                          + " the line. Keep reading until a newline arrives.",
                      List.of(
                          "Does one read of STDIN return a whole line, or only the bytes that have"
                              + " arrived so far?",
                          "If only part of a line has arrived, where could your program keep"
                              + " that part until the rest arrives?")),
                  new ProcessCheck(List.of(RealRun.of(Scenarios.atOnce()).with(Trait.LONG_LINES))))
              .beyond("in which clients never send such long lines", failure -> true),
          new Step(
                  "duplicates",
                  Challenge.C3B,
                  "shows each value once",
                  new Guide(
                          "The same value can arrive more than once, from clients and from nodes."
                              + " Answer every request, but list the value only once in a read,"
                              + " and don't send it back to its sender.",
                          List.of(
                              "The same value can arrive twice: from a client that tries again, or from a"
                                  + " network that delivers a message twice.",
                              "What does your program do with a value that it already has?",
                              "Does the node that sent you a value need to get it back?"))
                      .withJavaHint("What does Set.add return? And what is request.src()?"),
                  Check.All.of(
                      check(
                          20,
                          Scenarios::twice,
                          Scenarios.twice(0),
                          Scenarios.twice(4),
                          Scenarios.twice(5)),
                      new HabitCheck(RealRun.of(Scenarios.echo()).with(Trait.FINDS_ECHOES)),
                      MistakeCheck.sameValues(),
                      MistakeCheck.interleaving(Sharing.PEERS)))
              .about(FindingKind.DUPLICATE_IN_READ, FindingKind.DUPLICATED_BY_NODES)
              .beyond(
                  "in which the network duplicates nothing, clients never repeat a value, and"
                      + " Maelstrom lets a read list a value twice",
                  GlomersSteps::isAboutDuplicates),
          new Step(
                  "storm",
                  Challenge.C3B,
                  "avoids message storms",
                  new Guide(
                          "One message can trigger more messages. Your nodes must eventually stop"
                              + " forwarding a value.",
                          List.of(
                              "Draw three nodes, and follow one value. When do the nodes stop passing it on?",
                              "Which of those messages tell a node something new? Who can stay silent?",
                              "If a node repeats a message until it is acknowledged, how long does"
                                  + " it wait between attempts?"))
                      .withJavaHint(
                          "request.src() tells you who sent the value. If your nodes relay values on purpose, when does Set.add return false?"),
                  check(
                      20,
                      Scenarios::storm,
                      Scenarios.storm(2),
                      Scenarios.storm(Scenarios.SLOW_STORM)))
              .about(FindingKind.MESSAGE_STORM, FindingKind.TOO_MUCH_UNDER_WAY)
              .beyond("which sets no limit on the number of messages"),
          Step.solving(
              Challenge.C3B,
              new Guide(
                  "The challenge has five nodes and ten requests per second. At the"
                      + " end, every node must show every value that was acknowledged.",
                  List.of(
                      "Can your program cope with many values? Does anything limit"
                          + " the size of a value, or the number of values in a message?",
                      "Run the \"to repeat it\" command. What happened to the first lost value?")),
              RealRun.of(Scenarios.shortly(Challenge.C3B, 5))),
          new Step(
              "partition",
              Challenge.C3C,
              "survives a partition",
              new Guide(
                      "For up to 15 seconds, the network loses all messages between two groups of"
                          + " nodes. Answer clients without waiting for peers. Once the network recovers, every value must reach every node.",
                      List.of(
                          "How can a sender find out that a message has arrived?",
                          "What must the sender remember until every peer has acknowledged a"
                              + " value?",
                          "A node can't know how long a partition will last. Does your program ever give up, or wait longer and longer between attempts?"))
                  .withJavaHint(
                      "The CompletionStage that node.rpc returns tells you whether a reply arrived."
                          + " node.runLater runs a task after a delay, and node.every repeats one."),
              Check.All.of(
                  MistakeCheck.race(Sharing.TIMERS),
                  check(
                      1,
                      seed -> Scenarios.oneCutOff(2),
                      Scenarios.oneCutOff(2),
                      Scenarios.oneCutOff(3)),
                  SparseRuns.PARTITIONS,
                  check(40, Scenarios::partition, Scenarios.partition(30)),
                  MistakeCheck.interleaving(Sharing.TIMERS))),
          new Step(
                  "quiet",
                  Challenge.C3C,
                  "stops retrying once all values have arrived",
                  new Guide(
                          "When every node has every value, there is nothing left to send. Retries"
                              + " must then stop, even if replies take over a second.",
                          List.of(
                              "When all nodes have all values, what do your nodes still send, and why?",
                              "How could a node know that it can stop sending a value?",
                              "Does your node still accept a reply that arrives late?"))
                      .withJavaHint(
                          "What timeout do you pass to node.rpc, and what does your callback do?"),
                  Check.All.of(
                      new HabitCheck(
                          RealRun.of(Scenarios.quietOfThree()).with(Trait.FINDS_ENDLESS_VALUES)),
                      check(20, Scenarios::quiet, Scenarios.quiet(6)),
                      new RetryCheck(FaultKind.ONE_WAY),
                      new RetryCheck(FaultKind.PARTITION)))
              .about(FindingKind.NOT_QUIET)
              .beyond("which does not require nodes to stop sending"),
          new Step(
                  "faults",
                  Challenge.C3C,
                  "survives loss, long partitions and other faults",
                  new Guide(
                      "The network loses, duplicates and reorders messages. A link may work in only"
                          + " one direction, and nodes may pause. A partition may last for minutes."
                          + " Every value must still reach every node.",
                      List.of(
                          "A reply can get lost, too. Replies can also arrive twice or out of"
                              + " order.",
                          "A node may receive messages from a peer that it can't reach.",
                          "A paused node does not notice the pause. When the node resumes, which of"
                              + " its assumptions are out of date?",
                          "Does your node ever give up on a value, or limit how many values can wait for a peer?")),
                  Check.All.of(
                      SparseRuns.FAULTS,
                      check(
                          40,
                          Scenarios::faults,
                          Scenarios.faultsShortly(),
                          Scenarios.slowPeer(),
                          Scenarios.lateReplies()),
                      MistakeCheck.exceptionUnderFaults(),
                      new LongPartitions()))
              .beyond("in which the only faults are short partitions", StepFailure::isLoss),
          Step.solving(
              Challenge.C3C,
              new Guide(
                  "This is the challenge itself: five nodes, ten requests per second for 20 s, and"
                      + " partitions that come and go. At the end, every node must show every value"
                      + " that was acknowledged.",
                  List.of(
                      "Here, a partition can last for more than ten seconds, while many values wait.",
                      "Does your program ever give up?")),
              // This seed produces a 14 s partition, after which a program with a growing backoff
              // may retry too late.
              RealRun.of(Scenarios.challenge(Challenge.C3C, 6)).with(Trait.SILENT)),
          targets(
              Challenge.C3D,
              new Guide(
                  "There are 25 nodes, and each message takes 100 ms. Send fewer than 30 messages"
                      + " per operation. The median delay must be under 400 ms, and the longest"
                      + " delay under 600 ms."
                      + TARGETS_TASK,
                  List.of(
                      "Each value must reach 24 other nodes. How many messages does that take?",
                      "A reply takes 200 ms to arrive. Does your node send a value again before then?",
                      "How many hops does a value need to reach the last node, and how long does"
                          + " each hop take?",
                      TOPOLOGY_HINT,
                      PARTITION_HINT))),
          targets(
              Challenge.C3E,
              new Guide(
                      "There are 25 nodes, and each message takes 100 ms. Send fewer than 20"
                          + " messages per operation. The median delay must be under 1 s, and the"
                          + " longest delay under 2 s."
                          + TARGETS_TASK,
                      List.of(
                          "Does each value need its own message to each node, or can one message"
                              + " carry several values?",
                          "The targets allow a one-second delay. How could a node use that time to"
                              + " send fewer messages?",
                          TOPOLOGY_HINT,
                          PARTITION_HINT))
                  .withJavaHint("node.every runs a task at regular intervals.")));

  private GlomersSteps() {}

  /** Whether a duplicate value or message may explain the failure; false if a value was lost. */
  private static boolean isAboutDuplicates(StepFailure failure) {
    return failure.kind() == FindingKind.DUPLICATE_IN_READ
        || failure.kind() == FindingKind.DUPLICATED_BY_NODES
        || failure.kind() == FindingKind.ADDED_BY_TWO_HANDLERS
        || (failure.context().followsCopy() && !failure.isLoss());
  }

  private static Step targets(Challenge challenge, Guide guide) {
    return new Step(
        "targets-" + challenge.id(),
        challenge,
        "meets the targets of challenge " + challenge.id(),
        guide,
        new TargetRuns(challenge));
  }

  private static ScenarioCheck check(int runs, LongFunction<Scenario> simulated, Scenario... real) {
    return new ScenarioCheck(runs, simulated, Stream.of(real).map(RealRun::of).toList());
  }
}
