package glomers.workbench.values;

import glomers.workbench.history.Operation;
import glomers.workbench.history.Operation.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * An operation of a client: its invocation at one node, and its completion.
 *
 * @param node the node that received the request
 * @param end empty if the history has no completion
 */
public record ClientCall(String node, Operation begin, Optional<Operation> end) {
  /** Pairs the clients' invocations with their completions, in the order of the invocations. */
  public static List<ClientCall> in(Collection<Operation> history, IntFunction<String> nodeOf) {
    List<ClientCall> calls = new ArrayList<>();
    Map<Integer, Integer> pending = new LinkedHashMap<>(); // process to its index in the list
    for (Operation operation : history) {
      if (operation.byClient() && operation.type() == Type.INVOKE) {
        pending.put(operation.process(), calls.size());
        calls.add(new ClientCall(nodeOf.apply(operation.process()), operation, Optional.empty()));
      } else if (operation.byClient() && pending.containsKey(operation.process())) {
        int place = pending.remove(operation.process());
        ClientCall begun = calls.get(place);
        calls.set(place, new ClientCall(begun.node, begun.begin, Optional.of(operation)));
      }
    }
    return List.copyOf(calls);
  }

  /** Whether the operation succeeded. */
  public boolean worked() {
    return end.isPresent() && end.get().type() == Type.OK;
  }

  /** Whether it is a successful read that contains a value. */
  public boolean shows(long value) {
    return isReadThatWorked() && end.orElseThrow().reading().contains(value);
  }

  /** Whether it is a successful read that does not contain a value. */
  public boolean lacks(long value) {
    return isReadThatWorked() && !end.orElseThrow().reading().contains(value);
  }

  /** What a successful read showed. */
  List<Long> shown() {
    return end.orElseThrow().reading().values();
  }

  boolean endsBefore(ClientCall other) {
    return end.isPresent() && end.get().index() < other.begin.index();
  }

  /** When it began, for people. */
  String began() {
    return TransmissionText.seconds(begin.time());
  }

  boolean isReadThatWorked() {
    return worked() && !begin.isBroadcast();
  }
}
