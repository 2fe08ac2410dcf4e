package glomers.workbench.learn;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The hints for each step, when the program has no mistake that is known. */
final class StepHints {
  private static final Map<String, List<String>> BY_STEP =
      Map.ofEntries(
          Map.entry(
              "init",
              List.of(
                  "What does your program write when init arrives, and to whom?",
                  "A reply goes to the src of the request, and its in_reply_to is the request's"
                      + " msg_id.",
                  "Pipe an init into your program by hand, and look at each character that comes"
                      + " out: one line, which ends with a newline, and nothing else.")),
          Map.entry(
              "topology",
              List.of(
                  "The request reaches your program. Which line of your code sends the reply?")),
          Map.entry(
              "stores",
              List.of(
                  "Follow one value by hand: which line stores it, and which line shows it?",
                  "Acknowledge a broadcast when its value can be read, not before.",
                  "Compare the fields of each reply with those on the challenge's page.")),
          Map.entry(
              "concurrent",
              List.of(
                  "Which fields do two handlers both use, and what happens if both are in the"
                      + " middle of a line?",
                  "While one handler goes through a list from start to end, who else can change"
                      + " it?")),
          Map.entry(
              "challenge-3a",
              List.of(
                  "It worked for a second or two. What in your program grows or changes over"
                      + " time?",
                  "Run the command with the seed, and read the first thing that it says.")),
          Map.entry(
              "peers",
              List.of(
                  "Who are the other nodes? init lists them, and arrives after start; topology"
                      + " lists only some of them.",
                  "What does a node do with a value that another node sent, not a client?")),
          Map.entry(
              "lines",
              List.of(
                  "What does one read of STDIN give you: a line, or a number of bytes?",
                  "If a read ends in the middle of a line, where could your program keep that part"
                      + " until the rest arrives?")),
          Map.entry(
              "duplicates",
              List.of(
                  "The same value can arrive twice: from a client that tries again, or from a"
                      + " network that delivers a message twice.",
                  "What does your program do with a value that it already has?",
                  "Does the node that sent you a value need to get it back?")),
          Map.entry(
              "storm",
              List.of(
                  "Draw three nodes, and follow one value from node to node. When does it stop?",
                  "How does a node know that it has already passed a value on?",
                  "If a node repeats a message until it is acknowledged: how long does it wait"
                      + " between two attempts?")),
          Map.entry(
              "challenge-3b",
              List.of(
                  "It works with a few values, but not with many. Is anything in your messages too"
                      + " small for them?",
                  "Run the command with the seed, and read what became of the first lost value.")),
          Map.entry(
              "partition",
              List.of(
                  "How can a sender find out that a message has arrived?",
                  "What must a node remember for each value, and for each peer, until then?")),
          Map.entry(
              "quiet",
              List.of(
                  "When all nodes have all values, what do your nodes still send, and why?",
                  "How could a node know that it can stop sending a value?",
                  "If a reply arrives later than you expect, does it still count?")),
          Map.entry(
              "faults",
              List.of(
                  "A reply can get lost, too. It can also arrive twice.",
                  "A node may hear from a peer that does not hear from it.",
                  "A paused node does not notice the pause. When it continues, what does it believe"
                      + " that is no longer true?")),
          Map.entry(
              "challenge-3c",
              List.of(
                  "Here, a partition can last for more than ten seconds.",
                  "Does your program ever give up?")),
          Map.entry(
              "targets-3d",
              List.of(
                  "Count: how many messages does one value cost? The minimum is 24, one for each"
                      + " other node.",
                  "How many hops does a value need to reach the last node, and how long is a"
                      + " hop?")),
          Map.entry(
              "targets-3e",
              List.of(
                  "Fewer messages than values times nodes: can one message carry more than one"
                      + " value?",
                  "The targets allow a second. What could a node do with that time?")),
          Map.entry(
              "restart",
              List.of(
                  "What does your program keep in memory, and which part of it must come back?",
                  "When does a node read its disk, and when does it write there?",
                  "What is written may wait in a buffer. When is it really on the disk?")),
          Map.entry(
              "received",
              List.of(
                  "Which lines store a value from a client, and which one from another node?",
                  "Who would send a lost value again, after your node has acknowledged it?")),
          Map.entry(
              "resend",
              List.of(
                  "A node crashed before another one acknowledged a value. Who remembers that?",
                  "Sending a value to a node that has it does no harm.")),
          Map.entry(
              "safe",
              List.of(
                  "Imagine a crash between any two lines of the handler. After which line may the"
                      + " reply be sent?",
                  "A node that sends you a value takes your reply for a promise, too. A node that"
                      + " gets a value from you may never send it back.")),
          Map.entry(
              "replies",
              List.of(
                  "How does your program find the request that a reply answers?",
                  "After a crash, which msg_id do your requests begin with? Had an earlier request"
                      + " the same one?",
                  "What differs at each start, and is still below 2^53, which every JSON library"
                      + " can read exactly?")),
          Map.entry(
              "blackout",
              List.of(
                  "Where is a value when no node has it in memory?",
                  "If a node gets its values back from others, what happens when these have"
                      + " crashed, too?")),
          Map.entry(
              "challenge-crash",
              List.of(
                  "It works with a few values and crashes, but not with many. What in your program"
                      + " grows with each of them?",
                  "Run the command with the seed, and read what became of the first lost value.")));

  /** What Java and a {@code Node} offer for a step: the last hint for a program in Java. */
  private static final Map<String, String> METHODS =
      Map.ofEntries(
          Map.entry("init", "StdioNode.main answers init for you. Does your main call it?"),
          Map.entry(
              "topology",
              "node.reply(request, body) answers a request. Which record of Body says"
                  + " topology_ok?"),
          Map.entry(
              "stores",
              "node.reply(request, body) answers a request. What do the records BroadcastOk and"
                  + " ReadOk take?"),
          Map.entry(
              "concurrent",
              "Look up synchronized, and the collections of java.util.concurrent. Which lines"
                  + " belong together?"),
          Map.entry(
              "peers",
              "node.peers() names the other nodes, and node.send(name, body) sends a message to"
                  + " one."),
          Map.entry("duplicates", "What does Set.add return? And who is request.src()?"),
          Map.entry("storm", "What does Set.add return, and for which values?"),
          Map.entry(
              "partition",
              "The stage that node.rpc returns tells you whether a reply arrived. node.runLater"
                  + " runs a task after a delay."),
          Map.entry(
              "quiet", "What timeout do you pass to node.rpc, and what does your callback do?"),
          Map.entry("targets-3e", "node.runLater runs a task after a delay."),
          Map.entry(
              "restart",
              "node.disk().append(line) adds a line of text, sync() makes all of them safe, and"
                  + " records() returns those from before the crash. Look at them in start."),
          Map.entry(
              "resend", "In start, a node does not know its peers yet. Which handler runs next?"));

  private StepHints() {}

  /**
   * @param java whether the program is in Java
   */
  static List<String> of(String step, boolean java) {
    List<String> texts = new ArrayList<>(BY_STEP.getOrDefault(step, BY_STEP.get("challenge-3b")));
    if (java && METHODS.containsKey(step)) {
      texts.add(METHODS.get(step));
    }
    return texts;
  }
}
