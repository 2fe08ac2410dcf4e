package glomers.workbench.trace;

import glomers.common.node.NodeProgram;
import glomers.workbench.text.Printable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Follows the fields of a node's program, in the words of a trace, but without probes. It sees the
 * instance fields, and the static fields of the program's own class. Not thread-safe.
 */
public final class NodeFields {
  private static final int MAX_CHARS = 400;

  private final NodeState state = new NodeState();
  private final Set<String> changed = new LinkedHashSet<>(); // the fields that have ever changed

  /**
   * A change to one field.
   *
   * @param isOfCounters whether only numbers or timers outside collections have changed
   */
  public record Change(String text, boolean isOfCounters) {}

  /** Follows another instance from here on, as after a restart. Returns that instance. */
  public NodeProgram watch(NodeProgram program) {
    state.setProgram(program);
    state.trackStatics(program.getClass());
    return program;
  }

  /** Takes a snapshot, and returns what has changed since the previous one. */
  public List<Change> update() {
    List<Change> changes = new ArrayList<>();
    for (Action action : state.detectChanges()) {
      if (action instanceof Action.Change it) {
        changed.add(it.name());
        boolean isOfCounters = it.before().withoutCounters().equals(it.after().withoutCounters());
        changes.add(new Change(it.before().describeChange(it.name(), it.after()), isOfCounters));
      }
    }
    return changes;
  }

  /** Whether a number appears anywhere in the latest snapshot. */
  public boolean contain(long number) {
    return state.fields().values().stream().anyMatch(field -> field.has(number));
  }

  /** Returns the text of each field in the latest snapshot, without constants and plain locks. */
  public Map<String, String> texts() {
    Map<String, String> texts = new LinkedHashMap<>();
    state
        .fields()
        .forEach(
            (name, field) -> {
              boolean isConstant =
                  field.form() == Snapshot.Form.LEAF
                      && name.matches("[A-Z_\\d]+")
                      && !changed.contains(name);
              if (!isConstant && !field.text().equals("Object")) {
                texts.put(name, Printable.text(field.text(), MAX_CHARS));
              }
            });
    return texts;
  }
}
