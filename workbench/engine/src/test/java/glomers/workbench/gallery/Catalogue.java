package glomers.workbench.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The wrong programs, and what the workbench must say about each. A constant is a family of
 * programs. The first line of its table names the columns that it uses, which {@link Row} explains.
 *
 * <p>{@code MistakesTest} lets the programs climb, {@code GalleryTest} and {@code
 * FaultyProgramsTest} make the single runs, and {@code CatalogueTest} runs {@code learn} on the
 * projects.
 */
public enum Catalogue {
  /** The classes in {@link Gallery}. */
  GALLERY(
      """
      mistake                   | from | step         | words
      NoDedup                   | init | duplicates   | more than once
      SendsOnce                 | init | partition    | Nobody sent it to n1 again
      RetriesForEver            | init | quiet        | kept repeating the same messages
      AcknowledgesBeforeStoring | init | stores       | is missing
      EchoesToSender            | init | storm        | the same message again and again. The link n
      ForwardsToItself          | init | challenge-3a | The link n0 -> n0 carried it
      ForgetsOnDuplicate        | init | duplicates   | but not in the read
      FirstPeerOnly             | init | peers        | is missing
      NeighboursOnly            | init | peers        | is missing
      RetriesOnce               | init | partition    | is missing
      GivesUpAtTimeout          | init | partition    | is missing
      StoresFromClientsOnly     | init | peers        | No read from n1 ever showed it
      StaleReads                | init | stores       | is missing
      StartsOverWithTopology    | init | stores       | but not in the read
      OneAcknowledgementForAll  | init | partition    | is missing
      TakesAnyAcknowledgement   | init | faults       | is missing from the final read of n0
      PassesOnLater             | init | peers        | is missing
      WaitsForPeers             | init | partition    | Answer each request right away
      AnswersUnasked            | init | partition    | is missing
      """),

  /** The same classes in a single run, which is then shrunk. */
  GALLERY_RUNS(
      """
      mistake                   | weather                   | finding                   | smallest
      NoDedup                   | strict repeats 1          | duplicate-in-read         | 1 node: 0 s n0 100, 0 s n0 100
      NoDedup                   | strict copies 1           | duplicate-in-read         | 2 nodes: 0 s n0 100; duplicate 100% of the messages 0 s to 0.1 s
      SendsOnce                 | strict partitions 2       | lost not-everywhere       | 2 nodes: 0 s n0 100; partition n0 -> n1 0 s to 0.1 s
      RetriesForEver            | strict brief 3            | not-quiet                 | 2 nodes: 0 s n0 100, 0 s n0 101
      AcknowledgesBeforeStoring | partitions 4              | lost                      | 1 node: 0 s n0 100
      EchoesToSender            | strict brief 5            | not-quiet                 | 2 nodes: 0 s n0 100, 0 s n1 101; latency 50 ms
      EchoesToSender            | strict 5                  | message-storm             | 2 nodes: 0 s n0 100
      ForwardsToItself          | strict brief 6            | not-quiet sends-to-itself | 1 node: 0 s n0 100, 0 s n0 101; latency 50 ms
      ForgetsOnDuplicate        | strict repeats 7          | lost forgotten-value      | 1 node: 0 s n0 100, 0 s n0 read, 0 s n0 100
      FirstPeerOnly             | strict 8                  | lost not-everywhere       | 3 nodes: 0 s n0 100
      NeighboursOnly            | strict 9                  | lost not-everywhere       | 3 nodes: 0 s n2 100
      RetriesOnce               | strict partitions 10      | lost not-everywhere       | 2 nodes: 0 s n0 100; partition n0 -> n1 0 s to 0.6 s
      GivesUpAtTimeout          | strict partitions 21      | lost not-everywhere       | 2 nodes: 0 s n0 100; partition n0 -> n1 0 s to 0.1 s
      StoresFromClientsOnly     | strict 12                 | lost not-everywhere       | 2 nodes: 0 s n0 100
      StaleReads                | strict 13                 | lost                      | 1 node: 0 s n0 100
      StartsOverWithTopology    | strict 14                 | lost forgotten-value      | 1 node: 0 s n0 100, 0 s n0 read
      OneAcknowledgementForAll  | strict partitions 15      | lost not-everywhere       | 3 nodes: 0 s n0 100; partition n0 -> n2 0 s to 0.1 s
      TakesAnyAcknowledgement   | strict slow partitions 10 | lost not-everywhere       | 2 nodes: 0 s n1 100, 0 s n1 101, 0 s n1 102; partition n1 -> n0 0.4 s to 0.5 s; latency 100 ms
      PassesOnLater             | strict 17                 | lost not-everywhere       | 2 nodes: 0 s n0 100
      WaitsForPeers             | partitions 18             | silenced                  | 2 nodes: 0 s n0 100, 0 s n0 101; partition n0 -> n1 0 s to 6.0 s
      AnswersUnasked            | strict 16                 | reply-without-in-reply-to | 1 node: 0 s n0 100
      """),

  /** {@link MistakenNode}. */
  MISTAKEN(
      """
      mistake                                               | from       | step         | words
      throws when it starts                                 | init       | init         | not ready
      registers a handler twice                             | init       | init         | Read already has a handler
      has no handler for topology                           | init       | topology     | no handler for topology
      answers topology with broadcast_ok                    | init       | topology     | a message of type "broadcast_ok" (expected "topology_ok")
      never stores                                          | init       | stores       | value 100 is missing
      keeps only the last value                             | init       | stores       | but not in the read
      crashes on the second value                           | init       | stores       | Index 1 out of bounds
      makes a list with zeros                               | init       | stores       | n0 showed 1 zero followed by 1 value. Perhaps
      answers after six seconds                             | init       | stores       | took 6.0 s to answer
      keeps values for fifteen seconds                      | init       | challenge-3a | but not in the read
      clears its list now and then                          | init       | challenge-3a | but not in the read
      tells nobody                                          | init       | peers        | n0 did not send it to any other node
      answers a client only once for each value             | init       | duplicates   | Only broadcasts of duplicate values went unanswered
      compares with the last fifty values                   | init       | duplicates   | to both n1 and n2, and n0 listed it twice
      repeats what was acknowledged                         | init       | storm        | n0 resends the same message to n1 after n1 has replied
      sends on for ever, but not back                       | init       | storm        | passes on a value that it already had
      sends on for ever along the topology                  | init       | storm        | passes on a value that it already had
      sends without a pause until it is acknowledged        | init       | storm        | sent n1 the same message at least
      sends every two milliseconds until it is acknowledged | init       | storm        | Wait between retries
      sends each value five hundred times                   | init       | storm        | sent n1 the same message at least
      sends values as 64 bits                               | init       | peers        | which nobody had broadcast
      tells of fifteen values                               | init       | challenge-3b | is missing
      sends every two seconds until the end of time         | init       | quiet        | kept repeating the same messages
      sends every four seconds until the end of time        | init       | quiet        | kept repeating the same messages
      acknowledges only what is new                         | init       | quiet        | The test ended without a reply to the first message's msg_id
      waits too little for an acknowledgement               | init       | quiet        | kept repeating the same messages
      waits a second for an acknowledgement                 | init       | quiet        | after 1.20 s. Check whether your code ignores replies that arrive this late
      counts acknowledgements                               | init       | faults       | is missing from the final read of n0
      takes a sign of life for an acknowledgement           | init       | faults       | is missing
      gives up after ten attempts                           | init       | partition    | Nobody sent it to
      waits longer each time                                | init       | challenge-3c | is missing
      sends each new value on to all                        | targets-3d | targets-3d   | messages per operation, but the target is under 30
      waits a second before it sends                        | targets-3d | targets-3d   | the target is under 400 ms
      sends to each peer and gets an answer                 | targets-3d | targets-3e   | messages per operation, but the target is under 20
      sends twice                                           | targets-3d | targets-3e   | messages per operation, but the target is under 20
      """),

  /** {@link CrashingNode}. */
  CRASHING(
      """
      mistake                                             | from    | step            | words
      keeps its values in memory                          | restart | restart
      never syncs                                         | restart | restart
      stores only what clients send                       | restart | received
      syncs only what clients send                        | restart | received
      sends nothing again after a crash                   | restart | resend
      sends its values once after a crash                 | restart | resend
      syncs after a while                                 | restart | safe
      replies before it syncs                             | restart | safe
      replies before it tells anybody, and asks its peers | restart | safe
      numbers its requests from 1                         | restart | replies
      numbers the requests to each peer from 1            | restart | replies
      asks its peers                                      | restart | blackout
      never reads its disk, and asks its peers            | restart | blackout
      syncs every ten seconds, and asks its peers         | restart | safe
      stores only fifty values                            | restart | challenge-crash
      finds only fifty values                             | restart | challenge-crash
      replies to nodes before it syncs                    | restart | safe
      writes what it can't parse                          | restart | restart         | n0 can't be started: java.lang.NumberFormatException: For input string: " 100", at CrashingNode.java:
      none                                                | init    | challenge-crash
      """),

  /** {@link BatchingNode}. */
  BATCHING(
      """
      mistake                                      | from    | step
      shows a value 1 ms before its sync           | restart | safe
      shows a value 100 ms before its sync         | restart | safe
      acknowledges a repeat 1 ms before its sync   | restart | safe
      acknowledges a repeat 100 ms before its sync | restart | safe
      passes a value on 100 ms before its sync     | restart | safe
      none, and syncs after 1 ms                   | restart | challenge-crash
      none, and syncs after 100 ms                 | restart | challenge-crash
      none, and syncs after 900 ms                 |         | blackout
      """),

  /** {@link GossipingNode}. */
  GOSSIPING(
      """
      mistake                         | step | words
      syncs if the first value is new | safe | to its disk without syncing
      syncs if the last value is new  | safe | to its disk without syncing
      syncs if all values are new     | safe | to its disk without syncing
      none                            | safe
      """),

  /** {@link CursorNode}. */
  CURSOR(
      """
      mistake                                    | step      | words
      stops at the first peer that lacks nothing | partition | is missing from the final read
      has one cursor for all peers               | partition | is missing from the final read
      sorts its log at a restart                 | safe      | is missing from the final read
      none                                       | partition
      none                                       | safe
      """),

  /** {@link EdgeNode}, which meets only the written runs of a step, and none of its seeds. */
  EDGE(
      """
      mistake                      | step            | words
      has room for 128 values      | challenge-3a    | a run with 140 values.
      stores positions             | peers           | a run with values that don't count up from 0.
      ticks without a topology     | stores          | timer task threw NullPointerException
      ticks for peers it can't see | peers           | a run with a second between init and topology
      has room for 128 values      | challenge-3b    | a run with 140 values.
      compares sums                | partition       | a run with a partition that leaves n0 with values 0 and 3
      tries for seven seconds      | partition       | a run with only one value, and a partition of 15 s.
      expects values to grow       | faults          | a run with messages that overtake each other.
      tries for seven seconds      | challenge-3c    | a run with only one value, and a partition of 8 s.
      retries only to ten peers    | targets-3d      | a run with 25 nodes and a partition.
      retries only to ten peers    | targets-3e      | a run with 25 nodes and a partition.
      trusts the link n5 -> n17    | targets-3d      | a run with 25 nodes and a partition.
      trusts the link n5 -> n17    | targets-3e      | a run with 25 nodes and a partition.
      trusts its group of six      | targets-3d      | a run with 25 nodes and a partition between odd and even nodes.
      trusts its group of six      | targets-3e      | a run with 25 nodes and a partition between odd and even nodes.
      searches its records         | received        | a run with a partition during which n1 gets values 1 and 7
      resends only what peers sent | resend          | a run with a single crash, on the node that got
      searches its records         | challenge-crash | a run with values that reach n0 out of order (17, then
      resends for ten seconds      | challenge-crash | a run with 140 values and a 20 s partition, during which all nodes crash twice
      none                         | challenge-3a
      none                         | peers
      none, and ticks for its peers | peers
      none                         | challenge-3b
      none                         | partition
      none                         | faults
      none                         | challenge-3c
      none                         | targets-3d
      none                         | targets-3e
      none                         | received
      none                         | resend
      none                         | challenge-crash
      """),

  /** {@link glomers.workbench.faulty.FaultyNode}, whose finding has the same words as its step. */
  FAULTY(
      """
      mistake               | finding                   | from | step       | words
      silent-at-init        | no-init-ok                | init | init       | did not answer init within
      init-echoed           | no-init-ok                | init | init       | n0 answered init with a message of type "init" (expected "init_ok"): {"type":"init","in_reply_to":1}
      init-answers-nothing  | no-init-ok                | init | init       | matches no request
      init-refused          | no-init-ok                | init | init       | n0 answered init with error 13: not today
      answers-init-twice    | silenced                  |      |            | n0 answered init twice
      silent-at-topology    | no-topology-ok            | init | topology   | did not answer topology within
      topology-refused      | no-topology-ok            | init | topology   | n0 answered topology with error 10: what?
      topology-with-more    | no-topology-ok            | init | topology   | has the extra key "peers", which Maelstrom rejects
      answers-no-operation  | no-answer                 | init | stores     | answered 0 of
      answers-no-operation  | never-ok-read             |      |            | did not reply in time
      waits-for-answers     | no-answer                 |      |            | has not received n
      one-answer-late       | late-answer               |      |            | n0 took 2.5 s to answer {"type":"broadcast",
      answers-twice         | answered-again            |      |            | that had already been answered
      wrong-in-reply-to     | reply-to-no-request       | init | stores     | }. Copy the request's src into dest
      text-in-reply-to      | reply-to-no-request       | init | stores     | in_reply_to is a string
      no-in-reply-to        | reply-without-in-reply-to | init | stores     | without in_reply_to
      wrong-reply-type      | wrong-reply-type          | init | stores     | a message of type "broadcast_ok" (expected "read_ok")
      error-without-code    | malformed-error           | init | stores     | body.code must be a whole number
      reply-with-more       | malformed-reply           | init | stores     | has the extra key "message", which Maelstrom rejects
      reply-with-messages   | malformed-reply           |      |            | has the extra key "messages", which Maelstrom rejects
      reply-with-text-id    | malformed-reply           |      |            | whose msg_id is not a whole number
      read-without-messages | read-without-messages     |      |            | body.messages must be a list
      omits-empty-lists     | messages-left-out         |      |            | had shown no values
      reads-an-object       | read-without-messages     | init | stores     | but is {"values":[
      reads-null            | forgotten-value           | init | peers      | but not in the read
      reads-text            | unexpected-value          | init | stores     | ", which nobody had broadcast (values must be whole numbers)
      reads-fractions       | unexpected-value          |      |            | .0, which nobody had broadcast (values must be whole numbers)
      forgets-a-value       | forgotten-value           |      |            | but not in the read
      invents-a-value       | unexpected-value          | init | stores     | 424242, which nobody had broadcast
      duplicates-in-reads   | duplicate-in-read         | init | duplicates | more than once
      relays-nothing        | not-everywhere            |      |            | lacked values that other nodes had at the end
      further-key           | unknown-key               | init | init       | the extra top-level key "trace"
      stray-print           | malformed-line            | init | init       | not a JSON object
      pretty-json           | malformed-line            | init | stores     | a message must be on one line
      python-dict           | malformed-line            | init | stores     | use json.dumps instead of str
      nan                   | malformed-line            | init | stores     | NaN
      unknown-dest          | invalid-dest              | init | stores     | "n99", which doesn't exist
      asks-lin-tso          | unknown-request           |      |            | sent lin-tso an unsupported request, which the service will never answer: n
      wrong-src             | wrong-src                 | init | peers      | with src set to "n7", which doesn't exist
      sends-to-itself       | sends-to-itself           |      |            | sent itself a message
      sends-as-another      | sends-as-another          |      |            | and partitions, and is not counted as a message between nodes. The message was c
      storm                 | message-storm             | init | storm      | -> n
      back-and-forth        | not-quiet                 |      |            | messages per second
      resends-for-ever      | not-quiet                 | init | quiet      | kept repeating the same messages, such as n
      """),

  /** {@code mistaken.py}, which skips the steps that take longest in real time. */
  MISTAKEN_PY(
      """
      mistake                     | from | step      | words
      fails when it starts        | init | init      | no_such_module
      ends no line                | init | init      | without a newline
      does not flush              | init | init      | replies, and flushes STDOUT
      answers late                | init | stores    | It replied eventually, so it may just be slow
      exits                       | init | stores    | n0 died: exit status 0
      fails                       | init | stores    | KeyError
      loses its thread            | init | stores    | RuntimeError: dictionary changed
      joins no parts              | init | lines     | JSONDecodeError
      skips broken parts          | init | lines     | keep reading until a newline arrives
      notes another peer's answer | init | partition | n2
      """),

  /** The same script, with mistakes that keep all processors busy. */
  SPINNING_PY(
      """
      mistake               | from | step   | words
      loops for ever        | init | stores | answered
      sends without a pause | init | storm  | Wait between retries
      """),

  /** {@code crashing.py}, whose processes are killed. */
  CRASHING_PY(
      """
      mistake                     | from    | step            | words
      stores nothing              |         | restart         | restarted without the value.
      leaves values in a buffer   |         | restart         | restarted without the value.
      sends nothing again         |         | resend          | n1 crashed at 2.
      numbers its requests from 1 |         | replies         | another request with the same msg_id
      keeps ids, counted from 1   |         | replies         | another request with the same msg_id
      rounds large ids            |         | replies         | That looks like a rounded copy of msg_id
      none                        | restart | challenge-crash
      """),

  /** The projects in {@code docs/mistakes}. A name begins with its challenge. */
  DOCS(
      """
      mistake                  | step       | marked
      3a-check-then-act        | concurrent
      3a-endless-loop          | concurrent
      3a-no-lock               | concurrent
      3a-no-peers-yet          | init       | 27
      3a-unlocked-log-line     | concurrent
      3b-echo                  | storm
      3b-forgets-to-store      | peers
      3c-counts-values         | partition  | 65
      3c-dirty-flag            | peers      | 65
      3c-duplicate-on-retry    | partition
      3c-reply-in-handler      | quiet
      3c-short-circuit-merge   | peers      | 49
      3c-short-timeout         | quiet
      3c-ten-tries             | partition
      3c-three-tries           | partition  | 52
      3d-missing-child         | targets-3d | 50
      3e-slow-tree             | targets-3e
      crash-acknowledges-early | safe
      crash-skips-last-record  | safe       | 41
      """),

  /** The projects in {@code resources/wrong}, in which a comment names the faulty line. */
  WRONG(
      """
      mistake            | marked
      captured-countdown | another
      expires-by-age     | faulty
      poll-wrong-end     | none
      pull-by-maximum    | faulty
      ring-buffer        | faulty
      sequence-gap       | faulty
      suspects-for-ever  | another
      tree-requeue       | faulty
      """);

  private final String table;

  Catalogue(String table) {
    this.table = table;
  }

  /**
   * One program, and what is expected of it. A cell that the row lacks is empty.
   *
   * @param mistake the program's name in its family. With "none", the program must pass the steps
   * @param from the first step that is tried; if empty, only {@code step} is tried
   * @param step the step that fails; if empty, the program does not climb
   * @param words part of the explanation; if empty, a golden file has all of it
   * @param weather the settings of a single run, followed by its seed: see {@link #scenario}
   * @param finding the kinds of failure that a single run finds
   * @param smallest the run's scenario after shrinking
   * @param marked the line that the trace marks: its number, or "faulty", "another" or "none"
   */
  public record Row(
      Catalogue family,
      String mistake,
      String from,
      String step,
      String words,
      String weather,
      String finding,
      String smallest,
      String marked) {

    public boolean isCorrect() {
      return mistake.startsWith("none");
    }

    /** Returns challenge 3b with the row's weather. */
    public Scenario scenario() {
      ScenarioBuilder scenario = ScenarioBuilder.of(Challenge.C3B);
      for (String setting : weather.split(" ", -1)) {
        switch (setting) {
          case "strict" -> scenario.strict();
          case "repeats" -> scenario.repeatValues(0.5);
          case "copies" -> scenario.faults(FaultKind.DUPLICATE);
          case "partitions" -> scenario.faults(FaultKind.PARTITION);
          case "slow" -> scenario.latency(100);
          case "brief" -> scenario.seconds(3).rate(3).latency(50); // for nodes that never rest
          default -> scenario.seed(Long.parseLong(setting));
        }
      }
      return scenario.build();
    }

    @Override
    public String toString() {
      return String.join(" ", family + ":", mistake, step, weather).strip();
    }
  }

  /** Returns the rows of all families. */
  public static Stream<Row> all() {
    return Stream.of(values()).flatMap(Catalogue::rows);
  }

  public Stream<Row> rows() {
    List<List<String>> lines = table.lines().map(line -> List.of(line.split("\\|", -1))).toList();
    List<String> columns = lines.getFirst().stream().map(String::strip).toList();
    return lines.stream().skip(1).map(cells -> row(columns, cells));
  }

  private Row row(List<String> columns, List<String> cells) {
    assertThat(cells)
        .as("a row of %s with the columns %s", this, columns)
        .hasSizeLessThanOrEqualTo(columns.size());
    UnaryOperator<String> cell =
        name -> {
          int index = columns.indexOf(name);
          return index < 0 || index >= cells.size() ? "" : cells.get(index).strip();
        };
    return new Row(
        this,
        cell.apply("mistake"),
        cell.apply("from"),
        cell.apply("step"),
        cell.apply("words"),
        cell.apply("weather"),
        cell.apply("finding"),
        cell.apply("smallest"),
        cell.apply("marked"));
  }
}
