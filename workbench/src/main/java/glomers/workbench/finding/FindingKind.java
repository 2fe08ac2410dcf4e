package glomers.workbench.finding;

import static glomers.workbench.finding.FindingKind.Trait.DEPENDS_ON_TIME;
import static glomers.workbench.finding.FindingKind.Trait.ENDS;
import static glomers.workbench.finding.FindingKind.Trait.HABIT;
import static glomers.workbench.finding.FindingKind.Trait.INVALID;
import static glomers.workbench.finding.FindingKind.Trait.LESSER;
import static glomers.workbench.finding.FindingKind.Trait.NOTE;
import static glomers.workbench.finding.FindingKind.Trait.OF_A_STEP;
import static glomers.workbench.finding.FindingKind.Trait.SIGNAL;
import static glomers.workbench.finding.FindingKind.Trait.STRICT;
import static glomers.workbench.finding.FindingKind.Trait.UNKNOWN;

import java.util.List;
import java.util.Set;

/**
 * The kinds of findings: what was due, what to think of, and what follows for the verdict. {@link
 * #toString} is the identifier in results, which two kinds can share. To add one: its constant
 * here, and the code that finds it. The class is long because it has all that is said about each
 * kind.
 */
public enum FindingKind {
  // Lines and messages.
  MALFORMED_LINE(
      "malformed-line",
      "on STDOUT, one JSON message on each line, and nothing else",
      List.of(
          "Each line on STDOUT is read as a message. Which line of your program wrote this one?",
          "Text for people can go to STDERR."),
      ENDS,
      SIGNAL),
  PRINTS_TO_STDOUT(
      "prints-to-stdout",
      "logs written with node.log(text): STDOUT is only for messages",
      List.of(
          "Each line on STDOUT is read as a message. Which line of your program wrote this one?",
          "Text for people can go to STDERR: node.log writes there.")),
  LINE_TOO_LONG("line-too-long", "a message of a reasonable length on each line", ENDS),
  ODD_LINE("odd-line", NOTE),
  UNKNOWN_KEY("unknown-key", "messages with src, dest and body, and no other keys", ENDS),
  WRONG_SRC("wrong-src", "messages whose src is the node's own name", INVALID),
  SENDS_AS_ANOTHER("sends-as-another", STRICT),
  INVALID_DEST("invalid-dest", "messages to nodes and clients that exist", ENDS),
  UNKNOWN_REQUEST("unknown-request", "requests that the service knows"),
  SENDS_TO_ITSELF("sends-to-itself", "messages to other nodes only", HABIT),

  // Answers.
  NO_INIT_OK("no-init-ok", "an init_ok reply to init within 10 s", ENDS),
  NO_TOPOLOGY_OK("no-topology-ok", "a topology_ok reply to topology within 5 s", ENDS),
  NO_ANSWER(
      "no-answer",
      "a reply to each request within 5 s",
      List.of(
          "Which path through the handler ends without a reply?",
          "Does the handler wait for something before it replies, such as another node?")),
  LATE_ANSWER(
      "late-answer",
      "a reply to each request within 5 s",
      List.of(
          "What does the handler do before it replies, and how long does that take?",
          "Must the client wait until other nodes have the value?")),
  SILENCED(
      "silenced",
      "one reply to each request, at once",
      List.of(
          "A client leaves when it has its reply, or after waiting for 5 s. Which of the two"
              + " happened here?",
          "What does the program wait for before it replies? Must the client wait for that, too?"),
      INVALID,
      DEPENDS_ON_TIME),
  NOT_FLUSHED("not-flushed", "a flush after each message"),
  /** Like the one above, but the source does not show a missing flush. */
  HELD_BACK(
      "held-back",
      "a reply to each request, before more input arrives",
      List.of(
          "Is what your program writes flushed after each message?",
          "When your program waits, has it handled every line that it has read?")),
  ANSWERED_AGAIN(
      "answered-again",
      "one reply to each request",
      List.of(
          "Count the replies on each path through the handler.",
          "Does something that happens later answer the request again?"),
      HABIT),
  ODD_REPLY("odd-reply", NOTE),
  REPLY_TO_NO_REQUEST("reply-to-no-request", "in_reply_to: the msg_id of the request", HABIT),
  REPLY_WITHOUT_IN_REPLY_TO(
      "reply-without-in-reply-to", "in_reply_to: the msg_id of the request", HABIT),
  ROUNDED_ID("rounded-id", REPLY_TO_NO_REQUEST.due),
  WRONG_REPLY_TYPE("wrong-reply-type", "the reply's type: the request's type with _ok added"),
  MALFORMED_REPLY("malformed-reply", "a reply with the fields of its type, and no others"),
  MALFORMED_ERROR("malformed-error", "an error with a code, which is a whole number"),
  READ_WITHOUT_MESSAGES("read-without-messages", "read_ok with a list, messages, of whole numbers"),
  MESSAGES_LEFT_OUT("messages-left-out", "read_ok with messages, even if there are none", HABIT),
  NEVER_OK_BROADCAST(
      "never-ok-broadcast", "a broadcast_ok reply to broadcast", INVALID, DEPENDS_ON_TIME),
  NEVER_OK_READ("never-ok-read", "a read_ok reply to read", INVALID, DEPENDS_ON_TIME),
  UNAVAILABLE("unavailable", "as many successful operations as --availability asks for", INVALID),

  // Values.
  UNEXPECTED_VALUE(
      "unexpected-value",
      "reads that show only values that a client broadcast",
      List.of(
          "Which lines add to the values that a read shows, and where do they get their numbers?")),
  DUPLICATE_IN_READ("duplicate-in-read", "each value once in a read"),
  FORGOTTEN_VALUE(
      "forgotten-value",
      "reads that show what earlier reads showed",
      List.of(
          "A read showed the value, but a later read did not. Which lines remove values, or start"
              + " over?",
          "Does the node hand over its own collection, or a copy?")),
  NOT_EVERYWHERE(
      "not-everywhere", "every value in the last read of every node", LESSER, DEPENDS_ON_TIME),
  /** A read that was refused; one without an answer has a finding of its own. */
  NEVER_READ("never-read", STRICT),

  // Messages without end.
  MESSAGE_STORM("message-storm", "nodes that stop sending at some point"),
  TOO_MUCH_UNDER_WAY("too-much-under-way", "nodes that stop sending at some point", ENDS),
  TIMER_STORM(
      "timer-storm",
      "timers with a delay",
      List.of(
          "How long does the task wait before it runs again?",
          "How many new timers does one run of the task start?"),
      ENDS),
  NOT_QUIET(
      "not-quiet", "silence or steady gossip, once every node has every value", DEPENDS_ON_TIME),
  // The program and its processes.
  NOT_STARTABLE("not-startable", "a program that starts", ENDS),
  PROGRAM_FAILED(
      "program-failed",
      "handlers that do not fail",
      List.of(
          "Read the error, and then the first line of your own code below it.",
          "Which message was it about? What does it have, or lack, that your code did not expect?"),
      ENDS),
  OUT_OF_MEMORY(
      "out-of-memory",
      "a program that fits into memory",
      List.of(
          "What does the program keep in memory, and when does it remove it?",
          "Which loop adds to a collection, and what would end it?"),
      LESSER),
  NODE_DIED(
      "node-died", "a node that runs until the test ends", PROGRAM_FAILED.hints, ENDS, SIGNAL),
  EXCEPTION(
      "exception",
      "no uncaught exceptions",
      List.of(
          PROGRAM_FAILED.hints.get(0), "What would that code have done next without the error?"),
      LESSER),
  /** A correct program may start a task for each try, and let a timeout end it. */
  EXCEPTION_IN_TASK(EXCEPTION.id, EXCEPTION.due, EXCEPTION.hints, HABIT),
  HANDLER_TIMEOUT(
      "handler-timeout",
      "handlers that return",
      List.of(
          "Which loop begins there, and what would end it?",
          "A handler should do only what it can do now. Leave the rest to a timer."),
      ENDS),
  LEFT_RUNNING("left-running", "a launcher whose processes end with it", HABIT),
  STILL_WAITS("still-waits", NOTE),
  STDIN_NOT_READ("stdin-not-read", "a node that keeps reading its STDIN", ENDS, DEPENDS_ON_TIME),
  DATA_RACE(
      "data-race",
      "the same lock around every use of shared state",
      List.of(
          "Two threads can be at the two lines at the same time. Which lock does each of them hold"
              + " there?",
          "A lock protects state only if every line that uses the state holds it, even one that"
              + " only reads.",
          "Does the collection, or a view of it, leave the locked block?")),

  // The test itself.
  VACUOUS("vacuous", UNKNOWN),
  NOTHING_STABLE("nothing-stable", UNKNOWN),
  UNFINISHED("unfinished", UNKNOWN),
  STOPPED("stopped", UNKNOWN),
  RATE_NOT_REACHED("rate-not-reached", STRICT),
  BUSY_MACHINE("busy-machine", NOTE),
  TOO_MANY_OPERATIONS("too-many-operations", NOTE),
  NO_MESSAGES("no-messages", NOTE),
  MORE_FINDINGS("more-findings", NOTE),

  // Only steps of the ladder fail with these.
  LOST(
      "lost",
      "every acknowledged value in the last read of every node",
      OF_A_STEP,
      DEPENDS_ON_TIME),
  /** The same for a value that a read showed, but that no node acknowledged. */
  LOST_AFTER_READ(
      LOST.id, "values that stay once a read has shown them", OF_A_STEP, DEPENDS_ON_TIME),
  REFUSED(
      "refused",
      "every client request answered without an error",
      List.of(
          "Which line of your program handles a request of this type?",
          "If there is one: read the error, and then the first line of your own code below it."),
      OF_A_STEP,
      ENDS),
  ECHO("echo", "a value sent to other nodes, but not back to its sender", OF_A_STEP, HABIT),
  ENDLESS_VALUES("endless-values", "no more values once every node has them", OF_A_STEP, HABIT),
  TARGETS_MISSED("targets-missed", "the targets of the challenge", OF_A_STEP),
  RACE("race", DATA_RACE.due, DATA_RACE.hints, OF_A_STEP),
  UNLOCKED(
      "unlocked",
      "every acknowledged value, whole, in the last read",
      List.of(
          "Two handlers run at the same time. What can the second one do between two lines of the"
              + " first?",
          "Checking the state and changing it are two steps. What would make them one?"),
      OF_A_STEP),
  ADDED_BY_TWO_HANDLERS("added-by-two-handlers", DUPLICATE_IN_READ.due, UNLOCKED.hints, OF_A_STEP);

  /**
   * What follows from a finding. Without the first five, it makes a strict test invalid, and fails
   * a step of the ladder.
   */
  public enum Trait {
    /** It ends the test at once, which is invalid. */
    ENDS,
    /**
     * It makes the test invalid: in the real Maelstrom, the test is invalid, or nothing more of the
     * node is read and only luck saves it.
     */
    INVALID,
    /** The test is at best unknown. */
    UNKNOWN,
    /** It makes a strict test invalid, and fails no step: it works all the same. */
    STRICT,
    /** It is a note: it changes no verdict. */
    NOTE,
    /**
     * It only costs messages, one try, or the result of an operation: it makes a strict test
     * invalid, and a step passes with a remark.
     */
    HABIT,
    /** A step fails with it only if nothing else is wrong: a lost value says more. */
    LESSER,
    /** A noticeable delay at any time of the run may cause it. */
    DEPENDS_ON_TIME,
    /** The signal that stops a test may cause it, since it also goes to the nodes. */
    SIGNAL,
    /** Only a step of the ladder has it, and no test. */
    OF_A_STEP
  }

  private final String id;
  private final String due;

  @SuppressWarnings("ImmutableEnumChecker") // made by List.of
  private final List<String> hints;

  @SuppressWarnings("ImmutableEnumChecker") // made by Set.of
  private final Set<Trait> traits;

  /** A kind that says nothing against a program. */
  FindingKind(String id, Trait trait) {
    this(id, "", trait);
  }

  FindingKind(String id, String due, Trait... traits) {
    this(id, due, List.of(), traits);
  }

  FindingKind(String id, String due, List<String> hints, Trait... traits) {
    this.id = id;
    this.due = due;
    this.hints = hints;
    this.traits = Set.of(traits);
  }

  /** What the protocol, or a step, asks for. */
  public String due() {
    return due;
  }

  /** What to think of, one hint at a time. No hint contains the solution. */
  public List<String> hints() {
    return hints;
  }

  /** The delay that would explain a finding of this kind, unless the finding knows better. */
  Excuse excuse() {
    return Excuse.anyTime(has(DEPENDS_ON_TIME) ? Excuse.NOTICEABLE : Excuse.NEVER);
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  @Override
  public String toString() {
    return id;
  }
}
