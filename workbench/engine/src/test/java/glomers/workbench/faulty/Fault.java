package glomers.workbench.faulty;

import java.util.List;

/**
 * A fault of {@link FaultyNode} that needs no process, and what each way to run it must find.
 *
 * @param kind the kind of its finding
 * @param words what the finding says
 * @param step the step of the ladder at which it stops, with the same words; "-" if that is not
 *     tested, as other faults are like it
 */
public record Fault(String name, String kind, String words, String step) {
  private static final String TABLE =
      """
      silent-at-init         | no-init-ok                | did not answer init within | init
      init-echoed            | no-init-ok                | n0 answered init with a message of type "init" (expected "init_ok"): {"type":"init","in_reply_to":1} | init
      init-answers-nothing   | no-init-ok                | matches no request | init
      init-refused           | no-init-ok                | n0 answered init with error 13: not today | init
      answers-init-twice     | silenced                  | n0 answered init twice | -
      silent-at-topology     | no-topology-ok            | did not answer topology within | topology
      topology-refused       | no-topology-ok            | n0 answered topology with error 10: what? | topology
      topology-with-more     | no-topology-ok            | has the extra key "peers", which Maelstrom rejects | topology
      answers-no-operation   | no-answer                 | answered 0 of | stores
      answers-no-operation   | never-ok-read             | did not reply in time | -
      waits-for-answers      | no-answer                 | has not received n | -
      one-answer-late        | late-answer               | n0 took 2.5 s to answer {"type":"broadcast", | -
      answers-twice          | answered-again            | that had already been answered | -
      wrong-in-reply-to      | reply-to-no-request       | }. Copy the request's src into dest | stores
      text-in-reply-to       | reply-to-no-request       | in_reply_to is a string | stores
      no-in-reply-to         | reply-without-in-reply-to | without in_reply_to | stores
      wrong-reply-type       | wrong-reply-type          | a message of type "broadcast_ok" (expected "read_ok") | stores
      error-without-code     | malformed-error           | body.code must be a whole number | stores
      reply-with-more        | malformed-reply           | has the extra key "message", which Maelstrom rejects | stores
      reply-with-messages    | malformed-reply           | has the extra key "messages", which Maelstrom rejects | -
      reply-with-text-id     | malformed-reply           | whose msg_id is not a whole number | -
      read-without-messages  | read-without-messages     | body.messages must be a list | -
      omits-empty-lists      | messages-left-out         | had shown no values | -
      reads-an-object        | read-without-messages     | but is {"values":[ | stores
      reads-null             | forgotten-value           | but not in the read | peers
      reads-text             | unexpected-value          | ", which nobody had broadcast (values must be whole numbers) | stores
      reads-fractions        | unexpected-value          | .0, which nobody had broadcast (values must be whole numbers) | -
      forgets-a-value        | forgotten-value           | but not in the read | -
      invents-a-value        | unexpected-value          | 424242, which nobody had broadcast | stores
      duplicates-in-reads    | duplicate-in-read         | more than once | duplicates
      relays-nothing         | not-everywhere            | lacked values that other nodes had at the end | -
      further-key            | unknown-key               | the extra top-level key "trace" | init
      stray-print            | malformed-line            | not a JSON object | init
      pretty-json            | malformed-line            | a message must be on one line | stores
      python-dict            | malformed-line            | use json.dumps instead of str | stores
      nan                    | malformed-line            | NaN | stores
      unknown-dest           | invalid-dest              | "n99", which doesn't exist | stores
      asks-lin-tso           | unknown-request           | sent lin-tso an unsupported request, which the service will never answer: n | -
      wrong-src              | wrong-src                 | with src set to "n7", which doesn't exist | peers
      sends-to-itself        | sends-to-itself           | sent itself a message | -
      sends-as-another       | sends-as-another          | and partitions, and is not counted as a message between nodes. The message was c | -
      storm                  | message-storm             | -> n | storm
      back-and-forth         | not-quiet                 | messages per second | -
      resends-for-ever       | not-quiet                 | kept repeating the same messages, such as n | quiet
      """;

  /** All of them. */
  public static List<Fault> all() {
    return TABLE
        .lines()
        .map(line -> line.split(" *\\| "))
        .map(cells -> new Fault(cells[0], cells[1], cells[2], cells[3]))
        .toList();
  }

  @Override
  public String toString() {
    return name + " is named " + kind;
  }
}
