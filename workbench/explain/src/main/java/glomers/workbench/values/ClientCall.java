package glomers.workbench.values;

import glomers.workbench.history.Operation;
import glomers.workbench.history.Operation.Type;
import java.util.List;
import java.util.Optional;

/**
 * An operation of a client: its invocation at one node, and its completion.
 *
 * @param node the node that received the request
 * @param end empty if the history has no completion
 */
public record ClientCall(String node, Operation begin, Optional<Operation> end) {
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
