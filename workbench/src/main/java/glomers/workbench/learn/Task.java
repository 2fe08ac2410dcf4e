package glomers.workbench.learn;

import glomers.workbench.program.language.Language;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** What a step asks a program to do, in two sentences. */
final class Task {
  private static final Map<String, String> BY_STEP =
      Map.ofEntries(
          Map.entry(
              "init",
              "The first message to a node is init, with its name and the names of all nodes."
                  + " Answer it with init_ok."),
          Map.entry(
              "topology",
              "Then a client sends topology, which suggests neighbours for each node. Answer it"
                  + " with topology_ok. You can ignore the suggestion."),
          Map.entry(
              "stores",
              "A broadcast has a value: store it, and answer with broadcast_ok. A read asks for all"
                  + " values: answer with read_ok and the list."),
          Map.entry(
              "concurrent",
              "Many clients send requests at the same time%s. Even then, keep every value, and"
                  + " answer each read with a complete list."),
          Map.entry(
              "challenge-3a",
              "This is the challenge itself: one node, and ten requests a second. The last"
                  + " read must show every value that was acknowledged."),
          Map.entry(
              "peers",
              "There are several nodes, and a client sends a value to only one of them. Pass it on,"
                  + " so that every node shows it."),
          Map.entry(
              "lines",
              "A message with many values is a long line, and one read of STDIN may return only a"
                  + " part of it. Join the parts until a newline arrives."),
          Map.entry(
              "duplicates",
              "The same value can arrive more than once, from clients and from nodes. Show it once,"
                  + " and do not send it back to the node that sent it."),
          Map.entry(
              "storm",
              "A message to a node can cause more messages. For each value, your nodes must stop"
                  + " sending at some point."),
          Map.entry(
              "challenge-3b",
              "This is the challenge itself: five nodes, and ten requests a second. At the"
                  + " end, every node must show every value that was acknowledged."),
          Map.entry(
              "partition",
              "For a few seconds, the network loses all messages between two groups of nodes. When"
                  + " that is over, every value must still reach every node."),
          Map.entry(
              "quiet",
              "When every node has every value, there is nothing left to send. Stop then, even if a"
                  + " reply takes longer than a second."),
          Map.entry(
              "faults",
              "The network loses some messages, delivers others twice, and can work in one"
                  + " direction only, and nodes pause. Every value must still reach every"
                  + " node."),
          Map.entry(
              "challenge-3c",
              "This is the challenge itself: five nodes, ten requests a second for 20 s, and"
                  + " partitions that come and go. At the end, every node must show every value"
                  + " that was acknowledged."),
          Map.entry(
              "targets-3d",
              "25 nodes, and each message takes 100 ms. Send fewer than 30 messages per"
                  + " operation. Half of the values must reach every node in 400 ms, and all in 600"
                  + " ms."),
          Map.entry(
              "targets-3e",
              "25 nodes, and each message takes 100 ms. Send fewer than 20 messages per"
                  + " operation. Half of the values must reach every node in 1 s, and all in 2"
                  + " s."),
          Map.entry(
              "restart",
              "A node can crash: it loses its memory, and is started again, with init and topology."
                  + " Only its disk stays: node.disk() in Java, and in any language the files in"
                  + " the directory that $GLOMERS_DISK names."),
          Map.entry(
              "received",
              "A value that a node has acknowledged is not sent to it again. So it must survive a"
                  + " crash of the node, even if it came from another node and not from a client."),
          Map.entry(
              "resend",
              "A crash takes the memory of what other nodes have, too. When a node is back, it must"
                  + " send its values to every node that may lack them."),
          Map.entry(
              "safe",
              "A crash can come at any moment, even in the middle of a handler. Acknowledge a value"
                  + " only when a crash can no longer take it, even if it arrives twice: first"
                  + " make it safe, then reply. With a disk, also sync before you pass a value on"
                  + " or show it in a read."),
          Map.entry(
              "replies",
              "A reply can take so long that the node that asked has crashed since. It must not"
                  + " take that reply for the answer to a new request, which may be lost."),
          Map.entry(
              "blackout",
              "All nodes crash at the same time, as in a power failure. No node is left that could"
                  + " give the others its values, so they must be somewhere else, such as on a"
                  + " disk."));

  private Task() {}

  /**
   * The task of a step.
   *
   * @param file the program's source, if it is known
   */
  static String of(Step step, Optional<Path> file) {
    String how =
        file.flatMap(Language::of)
            .flatMap(language -> language.text(Language.Trait.CONCURRENCY))
            .map(text -> ", and " + text)
            .orElse("");
    return BY_STEP
        .getOrDefault(step.id(), "This is the challenge itself: " + step.challenge().task())
        .replace("%s", how);
  }
}
