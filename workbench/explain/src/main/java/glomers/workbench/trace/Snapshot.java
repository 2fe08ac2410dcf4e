package glomers.workbench.trace;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A copy of one of the program's objects, as a tree that can be compared and printed. Immutable.
 *
 * @param name the text of a leaf, or the class name of an object
 * @param labels the map key or field name of each child in {@code parts}
 * @param omitted the number of children that were not copied. For a leaf whose text was truncated,
 *     this is the text's original length instead
 */
record Snapshot(Form form, String name, List<String> labels, List<Snapshot> parts, int omitted) {
  /** Stands in for an object that is too large, or can't be read without running program code. */
  static final Snapshot UNKNOWN = new Snapshot(Form.LEAF, "?", List.of(), List.of(), 1);

  private static final int MAX_SHOWN_PARTS = 6;

  /** The length above which a before-and-after description is replaced by a diff, if possible. */
  private static final int MAX_FULL_CHANGE_CHARS = 32;

  private static final Pattern INTEGER = Pattern.compile("-?\\d+");

  enum Form {
    LEAF,
    TIMER,
    LIST,
    MAP,
    OBJECT
  }

  static Snapshot leaf(String text) {
    return new Snapshot(Form.LEAF, text, List.of(), List.of(), 0);
  }

  static Snapshot timer(int number) {
    return new Snapshot(Form.TIMER, "timer#" + number, List.of(), List.of(), 0);
  }

  /**
   * Returns a copy in which each timer is replaced with its description. This is a separate step
   * because the descriptions are known only after the run.
   */
  Snapshot withTimers(Function<Snapshot, String> describeTimer) {
    List<Snapshot> named = parts.stream().map(part -> part.withTimers(describeTimer)).toList();
    return form == Form.TIMER
        ? leaf(describeTimer.apply(this))
        : new Snapshot(form, name, labels, named, omitted);
  }

  String text() {
    return text(MAX_SHOWN_PARTS);
  }

  /** Returns the text with at most so many parts at each level. */
  String text(int maxParts) {
    return switch (form) {
      case LEAF, TIMER -> name;
      case LIST -> "[" + join(items(maxParts), maxParts, omitted) + "]";
      case MAP -> "{" + join(items(maxParts), maxParts, omitted) + "}";
      case OBJECT -> name + "(" + join(items(maxParts), maxParts, omitted) + ")";
    };
  }

  boolean isComplete() {
    return omitted == 0 && parts.stream().allMatch(Snapshot::isComplete);
  }

  /**
   * Returns a copy with integers and timers masked, so that comparisons ignore the bookkeeping that
   * some programs do on every tick. The elements of a {@code Collection} are not masked.
   */
  Snapshot withoutCounters() {
    if (form != Form.MAP && form != Form.OBJECT) {
      return form == Form.TIMER || INTEGER.matcher(name).matches() ? UNKNOWN : this;
    }
    return new Snapshot(
        form, name, labels, parts.stream().map(Snapshot::withoutCounters).toList(), omitted);
  }

  /** Whether {@code number} appears in any leaf or map key of this snapshot. */
  boolean has(long number) {
    return count(number) > 0;
  }

  /** Counts the leaves that contain {@code number}, plus the maps that have it in a key. */
  int count(long number) {
    return (mentions(name + labels, number) ? 1 : 0)
        + parts.stream().mapToInt(part -> part.count(number)).sum();
  }

  static boolean mentions(String text, long number) {
    return text.contains(Long.toString(number))
        && Pattern.compile("(?<![\\w.#])" + number + "(?![\\w.])").matcher(text).find();
  }

  /** Describes the change from this snapshot to {@code to}, narrowed to the parts that differ. */
  String describeChange(String path, Snapshot to) {
    boolean isAlike = form == to.form && name.equals(to.name) && omitted == to.omitted;
    if (isAlike && labels.equals(to.labels) && parts.size() == to.parts.size()) {
      int[] differ =
          IntStream.range(0, parts.size())
              .filter(i -> !parts.get(i).equals(to.parts.get(i)))
              .toArray();
      if (differ.length == 1 && (form != Form.LIST || parts.get(differ[0]).form != Form.LEAF)) {
        return parts
            .get(differ[0])
            .describeChange(pathOf(path, differ[0]), to.parts.get(differ[0]));
      }
    }
    String whole = text() + " -> " + to.text();
    boolean isShown = Math.max(parts.size(), to.parts.size()) <= MAX_SHOWN_PARTS;
    if (form == Form.LEAF
        || form != to.form
        || (isShown && whole.length() <= MAX_FULL_CHANGE_CHARS)) {
      return path + ": " + whole;
    }
    if (omitted + to.omitted > 0) {
      // A diff of truncated snapshots could be wrong, so report only the new size.
      return path + " changes and now has " + (to.parts.size() + to.omitted) + " elements";
    }
    List<String> changes = form == Form.LIST ? elementChanges(path, to) : entryChanges(path, to);
    return changes.isEmpty() ? path + ": " + whole : String.join("; ", changes);
  }

  private List<String> elementChanges(String path, Snapshot to) {
    List<String> removed = new ArrayList<>(items());
    List<String> added = new ArrayList<>(to.items());
    added.removeIf(removed::remove);
    return gainsAndLosses(path, added, removed);
  }

  private List<String> entryChanges(String path, Snapshot to) {
    // Entries that changed in the same way are reported together, so group their paths by change.
    Map<String, List<String>> paths = new LinkedHashMap<>();
    List<String> removed = new ArrayList<>();
    List<String> added = new ArrayList<>(to.items());
    List<String> unmatched = new ArrayList<>(to.labels);
    List<Snapshot> values = new ArrayList<>(to.parts);
    for (int i = 0; i < parts.size(); i++) {
      int index = unmatched.indexOf(labels.get(i));
      if (index < 0) {
        removed.add(items().get(i));
        continue;
      }
      unmatched.remove(index);
      added.remove(index);
      Snapshot after = values.remove(index);
      if (!after.equals(parts.get(i))) {
        paths
            .computeIfAbsent(parts.get(i).describeChange("", after), any -> new ArrayList<>())
            .add(pathOf(path, i));
      }
    }
    List<String> changes = gainsAndLosses(path, added, removed);
    paths.forEach((change, where) -> changes.add(String.join(", ", where) + change));
    return changes;
  }

  private static List<String> gainsAndLosses(
      String path, List<String> added, List<String> removed) {
    List<String> changes = new ArrayList<>();
    if (!added.isEmpty()) {
      changes.add(path + " gains " + join(added, MAX_SHOWN_PARTS, 0));
    }
    if (!removed.isEmpty()) {
      changes.add(path + " loses " + join(removed, MAX_SHOWN_PARTS, 0));
    }
    return changes;
  }

  private String pathOf(String path, int part) {
    return form == Form.OBJECT
        ? path + "." + labels.get(part)
        : path + "[" + (form == Form.MAP ? labels.get(part) : part) + "]";
  }

  private List<String> items() {
    return items(MAX_SHOWN_PARTS);
  }

  private List<String> items(int maxParts) {
    return IntStream.range(0, parts.size())
        .mapToObj(i -> (form == Form.MAP ? labels.get(i) + "=" : "") + parts.get(i).text(maxParts))
        .toList();
  }

  private static String join(List<String> items, int max, int omitted) {
    int more = Math.max(0, items.size() - max) + omitted;
    return items.stream().limit(max).collect(Collectors.joining(", "))
        + (more > 0 ? ", … " + more + " more" : "");
  }
}
