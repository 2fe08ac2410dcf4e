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
  private static final int MAX_CHARS = 10_000;

  private final NodeState state = new NodeState();
  private final Set<String> changed = new LinkedHashSet<>(); // the fields that have ever changed
  private final Map<Long, Integer> counts = new LinkedHashMap<>(); // of the latest snapshot
  private Map<String, Snapshot> marked = Map.of();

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
    Map<String, Snapshot> previous = state.fields();
    for (Action action : state.detectChanges()) {
      if (action instanceof Action.Change it) {
        changed.add(it.name());
        boolean isOfCounters = it.before().withoutCounters().equals(it.after().withoutCounters());
        changes.add(new Change(it.before().describeChange(it.name(), it.after()), isOfCounters));
      }
    }
    if (!previous.equals(state.fields())) {
      counts.clear();
    }
    return changes;
  }

  /** Counts the places in the latest snapshot at which a number appears. */
  public int count(long number) {
    return counts.computeIfAbsent(
        number, _ -> state.fields().values().stream().mapToInt(field -> field.count(number)).sum());
  }

  /** Remembers the latest snapshot, for {@link #sinceMark}. */
  public void mark() {
    marked = state.fields();
  }

  /** Describes how a field has changed since the last {@link #mark}; empty if it has not. */
  public String sinceMark(String name) {
    Snapshot field = state.fields().get(name);
    Snapshot before = marked.getOrDefault(name, field);
    return before.equals(field)
        ? ""
        : Printable.text(before.describeChange(name, field), MAX_CHARS);
  }

  /** Returns the text of each field in the latest snapshot, without constants and plain locks. */
  public Map<String, String> texts() {
    Map<String, String> texts = new LinkedHashMap<>();
    state
        .fields()
        .forEach((name, field) -> {
          boolean isConstant =
              field.form() == Snapshot.Form.LEAF
                  && name.matches("[A-Z_\\d]+")
                  && !changed.contains(name);
          if (!isConstant && !field.text().equals("Object")) {
            texts.put(name, Printable.text(field.text(Integer.MAX_VALUE), MAX_CHARS));
          }
        });
    return texts;
  }
}
