package glomers.workbench.learn.steps;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.CrashKind;
import glomers.workbench.scenario.Scenario;
import java.util.List;
import java.util.function.LongFunction;

/** The steps that lead to the {@code crash} challenge. They follow the steps for 3c. */
final class CrashSteps {
  static final List<Step> ALL =
      List.of(
          new Step(
              "restart",
              Challenge.CRASH,
              "recovers its values after a crash",
              new Guide(
                      "A node that crashes loses its memory, restarts, and receives the init and"
                          + " topology messages again. Only its disk survives. In Java, use"
                          + " node.disk(). In other languages, write files to the directory"
                          + " $GLOMERS_DISK.",
                      List.of(
                          "Which parts of your program's state must survive a crash?",
                          "When should a node read from disk, and when should it write to disk?",
                          "A write may sit in a buffer. When is the data really on disk?"))
                  .withJavaHint(
                      "node.disk().append(line) adds a line, and sync() makes it durable. In"
                          + " start(), call records() to get the lines that survived the crash."),
              runs(4, seed -> CrashScenarios.crashLater(seed, "n0"))),
          new Step(
              "received",
              Challenge.CRASH,
              "also recovers the values that its peers sent",
              new Guide(
                  "Once a node has acknowledged a value, the sender stops resending it. So the"
                      + " value must survive a crash, even if it came from another node.",
                  List.of(
                      "Do you store values from peers in the same way as values from clients?",
                      "If your node acknowledges a value and then loses it, will any peer resend"
                          + " it?")),
              runs(4, seed -> CrashScenarios.crashLater(seed, "n1"))),
          new Step(
              "resend",
              Challenge.CRASH,
              "resends values that its peers may lack",
              new Guide(
                      "After a crash, a node no longer knows which values its peers have. When it"
                          + " restarts, it must send its values to every node that may lack them.",
                      List.of(
                          "Suppose a node sends a value, and crashes before the peer acknowledges"
                              + " it. Will the node resend the value after restarting?",
                          "Sending a value to a node that already has it does no harm."))
                  .withJavaHint(
                      "In start(), a node does not know its peers yet. Which handler runs next?"),
              runs(3, CrashScenarios::oneByOne)),
          new Step(
              "safe",
              Challenge.CRASH,
              "acknowledges only values that will survive a crash",
              new Guide(
                  "A node can crash at any moment, even in the middle of a handler. Every value"
                      + " that it has acknowledged, forwarded or returned in a read must survive the"
                      + " crash.",
                  List.of(
                      "Was the value on the disk at the time of the crash? If so, does your node"
                          + " restore it?",
                      "Imagine a crash between any two lines of the handler. After which line is it"
                          + " safe to reply?",
                      "Like a client, a peer treats your reply as a promise to keep the value."
                          + " Don't count on your peers to send your values back after a crash.")),
              Check.All.of(
                  runs(4, CrashScenarios::immediateCrash),
                  runs(1, seed -> CrashScenarios.beforeSync()),
                  RandomCrashes.atSends(CrashKind.CRASH),
                  MistakeCheck.earlyAcknowledgement())),
          new Step(
                  "replies",
                  Challenge.CRASH,
                  "ignores replies from before a crash",
                  new Guide(
                      "A node may crash and restart while a reply to it is in flight. The node must"
                          + " not mistake that old reply for the reply to a new request, because that"
                          + " request may have been lost.",
                      List.of(
                          "How does your program match a reply to its request?",
                          "After a crash, what is the msg_id of your first request? Did a request"
                              + " before the crash use the same msg_id?",
                          "How can you avoid reusing a msg_id after a restart? Keep msg_id below"
                              + " 2^53, so that every JSON library reads it exactly.")),
                  Check.All.of(runs(3, CrashScenarios::oldReplies), RandomCrashes.beforeReplies()))
              .about(FindingKind.ROUNDED_ID),
          new Step(
              "blackout",
              Challenge.CRASH,
              "survives a crash of all nodes at once",
              new Guide(
                  "All nodes crash at the same time, as in a power failure. No node has the values"
                      + " in memory any more, so they must be stored somewhere else, such as on"
                      + " disk.",
                  List.of(
                      "If every node loses its memory, where can a value survive?",
                      "If a node recovers its values from its peers, what happens when they have"
                          + " crashed too?")),
              Check.All.of(
                  runs(10, CrashScenarios::blackout), RandomCrashes.atSends(CrashKind.BLACKOUT))),
          Step.solving(
              Challenge.CRASH,
              new Guide(
                  "This is the challenge itself: " + Challenge.CRASH.task(),
                  List.of(
                      "Can your program cope with many values and many crashes?"
                          + " Does anything grow with each value or each crash?",
                      "Run the \"to repeat it\" command. What happened to the first lost value?")),
              RealRun.of(Scenarios.challenge(Challenge.CRASH, 5))));

  private CrashSteps() {}

  private static Check runs(int seeds, LongFunction<Scenario> scenario) {
    return new ScenarioCheck(seeds, scenario, List.of(RealRun.of(scenario.apply(0))));
  }
}
