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
              "has its values again after a crash",
              new Guide(
                      "A node can crash: it loses its memory, and is started again, with init and topology."
                          + " Only its disk stays: node.disk() in Java, and in any language the files in"
                          + " the directory that $GLOMERS_DISK names.",
                      List.of(
                          "What does your program keep in memory, and which part of it must come back?",
                          "When does a node read its disk, and when does it write there?",
                          "What is written may wait in a buffer. When is it really on the disk?"))
                  .withJavaHint(
                      "node.disk().append(line) adds a line of text, sync() makes all of them safe, and"
                          + " records() returns those from before the crash. Look at them in start."),
              runs(4, CrashScenarios::restart)),
          new Step(
              "received",
              Challenge.CRASH,
              "keeps what other nodes sent it, too",
              new Guide(
                  "A value that a node has acknowledged is not sent to it again. So it must survive a"
                      + " crash of the node, even if it came from another node and not from a client.",
                  List.of(
                      "Which lines store a value from a client, and which one from another node?",
                      "Who would send a lost value again, after your node has acknowledged it?")),
              runs(4, CrashScenarios::received)),
          new Step(
              "resend",
              Challenge.CRASH,
              "sends again what others may lack",
              new Guide(
                      "A crash takes the memory of what other nodes have, too. When a node is back, it must"
                          + " send its values to every node that may lack them.",
                      List.of(
                          "A node crashed before another one acknowledged a value. Who remembers that?",
                          "Sending a value to a node that has it does no harm."))
                  .withJavaHint(
                      "In start, a node does not know its peers yet. Which handler runs next?"),
              runs(3, CrashScenarios::oneByOne)),
          new Step(
              "safe",
              Challenge.CRASH,
              "acknowledges only what a crash can't take",
              new Guide(
                  "A crash can come at any moment, even in the middle of a handler. Acknowledge a value"
                      + " only when a crash can no longer take it, even if it arrives twice: first"
                      + " make it safe, then reply. With a disk, also sync before you pass a value on"
                      + " or show it in a read.",
                  List.of(
                      "Imagine a crash between any two lines of the handler. After which line may the"
                          + " reply be sent?",
                      "A node that sends you a value takes your reply for a promise, too. A node that"
                          + " gets a value from you may never send it back.")),
              Check.All.of(
                  runs(18, CrashScenarios::immediateCrash),
                  runs(2, CrashScenarios::beforeSync),
                  new TargetedCrashes(CrashKind.CRASH))),
          new Step(
                  "replies",
                  Challenge.CRASH,
                  "ignores replies from before a crash",
                  new Guide(
                      "A reply can take so long that the node that asked has crashed since. It must not"
                          + " take that reply for the answer to a new request, which may be lost.",
                      List.of(
                          "How does your program find the request that a reply answers?",
                          "After a crash, which msg_id do your requests begin with? Had an earlier request"
                              + " the same one?",
                          "What differs at each start, and is still below 2^53, which every JSON library"
                              + " can read exactly?")),
                  runs(3, CrashScenarios::oldReplies))
              .about(FindingKind.ROUNDED_ID),
          new Step(
              "blackout",
              Challenge.CRASH,
              "survives a crash of all nodes at once",
              new Guide(
                  "All nodes crash at the same time, as in a power failure. No node is left that could"
                      + " give the others its values, so they must be somewhere else, such as on a"
                      + " disk.",
                  List.of(
                      "Where is a value when no node has it in memory?",
                      "If a node gets its values back from others, what happens when these have"
                          + " crashed, too?")),
              Check.All.of(
                  runs(10, CrashScenarios::blackout), new TargetedCrashes(CrashKind.BLACKOUT))),
          Step.solving(
              Challenge.CRASH,
              new Guide(
                  "This is the challenge itself: " + Challenge.CRASH.task(),
                  List.of(
                      "It works with a few values and crashes, but not with many. What in your program"
                          + " grows with each of them?",
                      "Run the command with the seed, and read what became of the first lost value.")),
              RealRun.of(Scenarios.challenge(Challenge.CRASH, 5))));

  private CrashSteps() {}

  private static Check runs(int seeds, LongFunction<Scenario> scenario) {
    return new ScenarioCheck(seeds, scenario, List.of(RealRun.of(scenario.apply(0))));
  }
}
