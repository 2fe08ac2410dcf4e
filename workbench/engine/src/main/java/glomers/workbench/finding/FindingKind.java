package glomers.workbench.finding;

import static glomers.workbench.finding.FindingKind.Trait.DEPENDS_ON_TIME;
import static glomers.workbench.finding.FindingKind.Trait.ENDS;
import static glomers.workbench.finding.FindingKind.Trait.HABIT;
import static glomers.workbench.finding.FindingKind.Trait.INVALID;
import static glomers.workbench.finding.FindingKind.Trait.LESSER;
import static glomers.workbench.finding.FindingKind.Trait.NOTE;
import static glomers.workbench.finding.FindingKind.Trait.SIGNAL;
import static glomers.workbench.finding.FindingKind.Trait.STEP_ONLY;
import static glomers.workbench.finding.FindingKind.Trait.STRICT;
import static glomers.workbench.finding.FindingKind.Trait.UNKNOWN;

import java.util.List;
import java.util.Set;

/**
 * The kinds of findings. Each kind defines the expected behaviour, hints for the learner, and an
 * effect on the verdict. {@link #toString} returns the identifier used in results; two kinds may
 * share an identifier. The class is long because it keeps all of this in one place, so a new kind
 * needs only a constant and the code that detects it.
 */
public enum FindingKind {
  // Lines and messages.
  MALFORMED_LINE(
      "malformed-line",
      "one JSON message per line on STDOUT, and nothing else",
      List.of(
          "Each line on STDOUT is read as a message. Which part of your program printed this line?",
          "Print logs and debug output to STDERR instead."),
      ENDS,
      SIGNAL),
  PRINTS_TO_STDOUT(
      "prints-to-stdout",
      "logs written with node.log(text), because STDOUT is only for messages",
      List.of(
          "Each line on STDOUT is read as a message. Which part of your program printed this line?",
          "For debug output, use node.log, which writes to STDERR.")),
  LINE_TOO_LONG("line-too-long", "one message of reasonable length per line", ENDS),
  ODD_LINE("odd-line", NOTE),
  UNKNOWN_KEY("unknown-key", "messages with src, dest and body, and no other keys", ENDS),
  WRONG_SRC("wrong-src", "messages whose src is the node's own name", INVALID),
  SENDS_AS_ANOTHER("sends-as-another", STRICT),
  INVALID_DEST("invalid-dest", "messages only to nodes, clients and services that exist", ENDS),
  UNKNOWN_REQUEST("unknown-request", "requests that the service supports"),
  SENDS_TO_ITSELF("sends-to-itself", "no messages from a node to itself", HABIT),

  // Replies.
  NO_INIT_OK("no-init-ok", "an init_ok reply to init within 10 s", ENDS),
  NO_TOPOLOGY_OK("no-topology-ok", "a topology_ok reply to topology within 5 s", ENDS),
  NO_ANSWER(
      "no-answer",
      "a reply to each request within 5 s",
      List.of(
          "Which path through the handler ends without a reply?",
          "Does the handler wait for something, such as another node, before it replies?")),
  LATE_ANSWER(
      "late-answer",
      "a reply to each request within 5 s",
      List.of(
          "What does the handler do before it replies, and how long does that take?",
          "Does the client need to wait until other nodes have the value?")),
  SILENCED(
      "silenced",
      "exactly one reply to each request, sent in time",
      List.of(
          "Did the client disconnect because it already had a reply, or because it timed out?",
          "What does the program wait for before it replies? Could it reply right away instead?"),
      INVALID,
      DEPENDS_ON_TIME),
  /** Like {@link #SILENCED}, but a fault of Maelstrom may have made the reply late. */
  SILENCED_BY_FAULT("silenced-by-fault", NOTE),
  SECOND_INIT_OK(
      SILENCED.id,
      "exactly one reply to init",
      List.of("Does your library answer init for you? If so, your own handler must not reply."),
      INVALID),
  /** A node's replies appeared only after its STDIN was closed. */
  HELD_BACK(
      "held-back",
      "a reply to each request, even if no more input arrives",
      List.of(
          "Does your program flush STDOUT after each message?",
          "Does your program handle all buffered input lines before it waits for more?")),
  ANSWERED_AGAIN(
      "answered-again",
      "one reply to each request",
      List.of(
          "Count the replies on each path through the handler.",
          "Does code that runs later, such as a callback, reply to the request again?"),
      HABIT),
  ODD_REPLY("odd-reply", NOTE),
  REPLY_TO_NO_REQUEST("reply-to-no-request", "in_reply_to set to the request's msg_id", HABIT),
  REPLY_WITHOUT_IN_REPLY_TO(
      "reply-without-in-reply-to", "in_reply_to set to the request's msg_id", HABIT),
  ROUNDED_ID("rounded-id", REPLY_TO_NO_REQUEST.due),
  WRONG_REPLY_TYPE("wrong-reply-type", "the matching reply type, such as read_ok for read"),
  MALFORMED_REPLY("malformed-reply", "a reply with exactly the fields that the protocol specifies"),
  MALFORMED_ERROR("malformed-error", "an error with a valid code and text"),
  READ_WITHOUT_MESSAGES("read-without-messages", "a list of whole numbers in \"messages\""),
  MESSAGES_LEFT_OUT("messages-left-out", "a \"messages\" list in every read_ok", HABIT),
  NEVER_OK_BROADCAST(
      "never-ok-broadcast", "a broadcast_ok reply to each broadcast", INVALID, DEPENDS_ON_TIME),
  NEVER_OK_READ("never-ok-read", "a read_ok reply to each read", INVALID, DEPENDS_ON_TIME),
  UNAVAILABLE("unavailable", "as many successful operations as --availability asks for", INVALID),

  // Values.
  UNEXPECTED_VALUE(
      "unexpected-value",
      "reads that contain only values sent by clients",
      List.of("Which lines of your program store values, and where do those values come from?"),
      INVALID),
  /** A read listed a value twice. In a run, clients had also broadcast the value twice. */
  DUPLICATE_IN_READ("duplicate-in-read", "no duplicate values in a read"),
  /** A read listed a value twice, although clients had broadcast it at most once. */
  DUPLICATED_BY_NODES(DUPLICATE_IN_READ.id, DUPLICATE_IN_READ.due, INVALID),
  FORGOTTEN_VALUE(
      "forgotten-value",
      "reads that include every value from earlier reads",
      List.of(
          "A read showed the value, but a later read did not. Which lines remove values or reset"
              + " the collection?",
          "Does the node hand its collection of values to other code without copying it?")),
  NOT_EVERYWHERE(
      "not-everywhere",
      "every value in the final read of every node",
      INVALID,
      LESSER,
      DEPENDS_ON_TIME),
  /**
   * None of a node's final reads succeeded. In {@code learn}, this fails only the steps that solve
   * a challenge; the others judge the missing or wrong reply instead.
   */
  NO_FINAL_READ("no-final-read", "a successful final read on every node", INVALID),
  /**
   * A value was acknowledged, but no later read succeeded. This does not fail a step of {@code
   * learn}, because a correct node may reject reads. Unanswered reads are reported separately.
   */
  NEVER_READ("never-read", STRICT),

  // Endless messages.
  MESSAGE_STORM("message-storm", "nodes that stop sending at some point"),
  TOO_MUCH_UNDER_WAY("too-much-under-way", "nodes that stop sending at some point", ENDS),
  TIMER_STORM(
      "timer-storm",
      "a delay before a timer task runs again",
      List.of(
          "How long does the timer task wait before it runs again?",
          "How many new timers does the task start each time it runs?"),
      ENDS),
  TIMERS_MULTIPLY(
      TIMER_STORM.id,
      "timers that do not multiply",
      List.of(
          "How many new timers does the task start each time it runs?",
          "Does the task call node.every or node.runLater, although it already repeats?"),
      ENDS),
  THREADS_MULTIPLY(
      TIMER_STORM.id,
      "threads that do not multiply",
      List.of(
          "Which code does the new thread run, and does that code start a thread again?",
          "What would have to be true for a thread to start no other?"),
      ENDS),
  NOT_QUIET(
      "not-quiet", "nodes that stop retrying once every node has every value", DEPENDS_ON_TIME),
  // The program and its processes.
  NOT_STARTABLE("not-startable", "a program that starts", ENDS),
  PROGRAM_FAILED(
      "program-failed",
      "handlers that do not fail",
      List.of(
          "Read the error. Which line of your own code led to it?",
          "Which message caused the error? Did your code expect a message like that?"),
      ENDS),
  OUT_OF_MEMORY(
      "out-of-memory",
      "a program that fits in memory",
      List.of(
          "What data does the program keep in memory, and when is that data removed?",
          "Does a loop keep adding to a collection? What would end that loop?"),
      LESSER),
  NODE_DIED(
      "node-died", "a node that runs until the test ends", PROGRAM_FAILED.hints, ENDS, SIGNAL),
  EXCEPTION(
      "exception",
      "no uncaught exceptions",
      List.of(
          "Read the error, then find the first line of your own code in the stack trace.",
          "What would that code have done next if it had not failed?"),
      LESSER),
  /**
   * An uncaught exception terminated a task. A correct program may let a task die when its request
   * times out, so a step of {@code learn} still passes.
   */
  EXCEPTION_IN_TASK(EXCEPTION.id, EXCEPTION.due, EXCEPTION.hints, HABIT),
  HANDLER_TIMEOUT(
      "handler-timeout",
      "handlers that return",
      List.of(
          "Is the reported line inside a loop? What would end that loop?",
          "A handler should return without waiting. Use a timer for work that must happen later."),
      ENDS),
  LEFT_RUNNING("left-running", "a launcher whose child processes exit with it", HABIT),
  STILL_WAITS("still-waits", NOTE),
  STDIN_NOT_READ("stdin-not-read", "a node that keeps reading its STDIN", ENDS, DEPENDS_ON_TIME),
  DATA_RACE(
      "data-race",
      "the same lock around every use of shared state",
      List.of(
          "Two threads can run these lines at the same time. Which lock does each thread hold?",
          "A lock protects state only if you hold it for every access, including reads.",
          "Is the collection, or a view of it, used outside the locked block?"),
      INVALID),

  // The test itself.
  VACUOUS("vacuous", UNKNOWN),
  /** Like {@link #NEVER_OK_BROADCAST} or {@link #NEVER_OK_READ}, but crashes hit every request. */
  NO_CHANCE("no-chance", UNKNOWN),
  NOTHING_STABLE("nothing-stable", UNKNOWN),
  /** Like {@link #NO_FINAL_READ}, but the network or the machine may be the cause. */
  SLOW_FINAL_READ("slow-final-read", UNKNOWN),
  UNFINISHED("unfinished", UNKNOWN),
  /** The program does something that a simulation can't imitate, and may well be correct. */
  NOT_SIMULATED("not-simulated", "", UNKNOWN, ENDS),
  STOPPED("stopped", UNKNOWN),
  RATE_NOT_REACHED("rate-not-reached", STRICT),
  BUSY_MACHINE("busy-machine", NOTE),
  TOO_MANY_OPERATIONS("too-many-operations", NOTE),
  NO_MESSAGES("no-messages", NOTE),
  /** A fault may have had any effect, so explanations must not guess at the program's code. */
  UNKNOWN_FAULT("unknown-fault", NOTE),
  MORE_FINDINGS("more-findings", NOTE),

  // Kinds reported only by the steps of the learn command.
  LOST(
      "lost",
      "every acknowledged value in the final read of every node",
      STEP_ONLY,
      DEPENDS_ON_TIME),
  /** The cause of a missing value that would reach every node if the test waited longer. */
  LATE_VALUE(
      "late-value",
      LOST.due,
      List.of(
          "The value would arrive eventually, but the test allows only ten seconds for recovery."
              + " What is the longest time that your node waits before it sends or resends a"
              + " value?",
          "Does the delay grow with each retry? How large can it get during a long partition?",
          "Delays add up: at each hop, a value may wait for a timeout and then for a retry."),
      STEP_ONLY),
  /** Like {@link #LOST}, for a value that appeared in a read but was never acknowledged. */
  LOST_AFTER_READ(
      LOST.id,
      "final reads that include every value from earlier reads",
      STEP_ONLY,
      DEPENDS_ON_TIME),
  REFUSED(
      "refused",
      "every client request answered without an error",
      List.of(
          "Which line of your program handles a request of this type?",
          "If the handler exists, read the error, then look for your code in the stack trace."),
      STEP_ONLY,
      ENDS),
  ECHO("echo", "no value sent back to the node that it came from", STEP_ONLY, HABIT),
  ENDLESS_VALUES("endless-values", "no resending of values that every node has", STEP_ONLY, HABIT),
  TARGETS_MISSED("targets-missed", "results that meet the challenge's targets", STEP_ONLY),
  RACE("race", DATA_RACE.due, DATA_RACE.hints, STEP_ONLY),
  UNLOCKED(
      "unlocked",
      "a final read that contains every acknowledged value",
      List.of(
          "Two threads run at the same time. What can one of them change while the other is"
              + " in the middle of an update?",
          "Checking the state and changing it are two steps. How can you make them atomic?"),
      STEP_ONLY),
  ACKNOWLEDGED_EARLY(
      UNLOCKED.id,
      "replies that acknowledge or show a value only after it has been synced",
      List.of(
          "While one thread syncs, another handles a request. How does each know which values are on the disk?",
          "When does your node begin to treat a value as known: before the sync, or after it?"),
      STEP_ONLY),
  /** The program threw an exception on a legal input of the concurrency checks, run in order. */
  THROWS_ON_INPUT(EXCEPTION.id, EXCEPTION.due, EXCEPTION.hints, STEP_ONLY),
  ADDED_BY_TWO_HANDLERS("added-by-two-handlers", DUPLICATE_IN_READ.due, UNLOCKED.hints, STEP_ONLY);

  /**
   * A property that determines the consequences of a finding. By default, a finding fails a step of
   * {@code learn}, and makes a {@code --strict} test invalid.
   */
  public enum Trait {
    /** The finding aborts the test immediately and makes it invalid. */
    ENDS,
    /**
     * The finding makes even a non-strict test invalid. Maelstrom would fail the test too, or pass
     * it only by luck: it may stop reading the node's output, and its checker only looks for lost
     * values, in one final read.
     */
    INVALID,
    /** The finding suggests that the test proved nothing, so it can explain an unknown verdict. */
    UNKNOWN,
    /** The program still works, so only a strict test fails. Steps of {@code learn} pass. */
    STRICT,
    /** The finding is informational and never changes a verdict. */
    NOTE,
    /**
     * The finding is minor: at worst it costs extra messages, a retry, or one operation's result. A
     * strict test fails, but a step of {@code learn} passes with a remark.
     */
    HABIT,
    /** A step of {@code learn} prefers to report another failure, such as a lost value. */
    LESSER,
    /** The finding may be a false alarm if the machine stalled at any time during the run. */
    DEPENDS_ON_TIME,
    /**
     * The finding is discarded if a signal, such as Ctrl-C, stopped the test. The nodes receive the
     * signal too, so it may have caused the finding.
     */
    SIGNAL,
    /** The finding is meant for the steps of {@code learn}; an ordinary test never reports it. */
    STEP_ONLY
  }

  private final String id;
  private final String due;

  @SuppressWarnings("ImmutableEnumChecker") // List.of returns an immutable list
  private final List<String> hints;

  @SuppressWarnings("ImmutableEnumChecker") // Set.of returns an immutable set
  private final Set<Trait> traits;

  /** Creates a kind that has no hints and no description of the expected behaviour. */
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

  /** Describes the behaviour that the protocol or a step expects; empty for some kinds. */
  public String due() {
    return due;
  }

  /** Returns hints for the learner, to be shown one at a time. No hint gives away the solution. */
  public List<String> hints() {
    return hints;
  }

  /** Says how often a node got a finding of this kind. */
  String times(int count) {
    return id.equals(DUPLICATE_IN_READ.id)
        ? "duplicates in " + count + " reads"
        : count + " occurrences";
  }

  /** Returns the default {@link Excuse}: the delay that could explain a finding of this kind. */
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
