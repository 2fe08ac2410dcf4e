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
 * A copy of an object of the program, to compare and to print. Immutable.
 *
 * @param name the text of a leaf, or the class of an object
 * @param labels the keys of a map, or the fields of an object; one for each part
 * @param omitted how many parts were not copied
 */
record Snapshot(Form form, String name, List<String> labels, List<Snapshot> parts, int omitted) {
  /** What can't be copied without running the program's code, or is too large. */
  static final Snapshot UNKNOWN = new Snapshot(Form.LEAF, "?", List.of(), List.of(), 1);

  private static final int MOST_SHOWN = 6;

  /** A longer change is told by what differs, in characters. */
  private static final int SHORT = 32;

  private static final Pattern COUNT = Pattern.compile("-?\\d+");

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

  /** The same with words for its timers, which are known only after the run. */
  Snapshot withTimers(Function<Snapshot, String> words) {
    List<Snapshot> named = parts.stream().map(part -> part.withTimers(words)).toList();
    return form == Form.TIMER
        ? leaf(words.apply(this))
        : new Snapshot(form, name, labels, named, omitted);
  }

  String text() {
    return switch (form) {
      case LEAF, TIMER -> name;
      case LIST -> "[" + listed(items(), omitted) + "]";
      case MAP -> "{" + listed(items(), omitted) + "}";
      case OBJECT -> name + "(" + listed(items(), omitted) + ")";
    };
  }

  boolean isWhole() {
    return omitted == 0 && parts.stream().allMatch(Snapshot::isWhole);
  }

  /** The same without its counters and timers, which some programs change at each tick. */
  Snapshot withoutCounts() {
    if (form != Form.MAP && form != Form.OBJECT) {
      return form == Form.TIMER || COUNT.matcher(name).matches() ? UNKNOWN : this;
    }
    return new Snapshot(
        form, name, labels, parts.stream().map(Snapshot::withoutCounts).toList(), omitted);
  }

  /** Whether a number is among its leaves and keys. */
  boolean has(long number) {
    return count(number) > 0;
  }

  /** How many of its parts have a number as their text, or among their keys. */
  int count(long number) {
    return (mentions(name + labels, number) ? 1 : 0)
        + parts.stream().mapToInt(part -> part.count(number)).sum();
  }

  static boolean mentions(String text, long number) {
    return text.contains(Long.toString(number))
        && Pattern.compile("(?<![\\w.#])" + number + "(?![\\w.])").matcher(text).find();
  }

  /** How it became another, told of the smallest parts that hold the differences. */
  String change(String path, Snapshot to) {
    boolean isAlike = form == to.form && name.equals(to.name) && omitted == to.omitted;
    if (isAlike && labels.equals(to.labels) && parts.size() == to.parts.size()) {
      int[] differ =
          IntStream.range(0, parts.size())
              .filter(i -> !parts.get(i).equals(to.parts.get(i)))
              .toArray();
      if (differ.length == 1 && (form != Form.LIST || parts.get(differ[0]).form != Form.LEAF)) {
        return parts.get(differ[0]).change(pathOf(path, differ[0]), to.parts.get(differ[0]));
      }
    }
    String whole = text() + " -> " + to.text();
    boolean isShown = Math.max(parts.size(), to.parts.size()) <= MOST_SHOWN;
    if (form == Form.LEAF || form != to.form || (isShown && whole.length() <= SHORT)) {
      return path + ": " + whole;
    }
    if (omitted + to.omitted > 0) { // what seems to be gone may only have moved
      return path + " changes, and has " + (to.parts.size() + to.omitted) + " elements";
    }
    List<String> changes = form == Form.LIST ? ofElements(path, to) : ofEntries(path, to);
    return changes.isEmpty() ? path + ": " + whole : String.join("; ", changes);
  }

  private List<String> ofElements(String path, Snapshot to) {
    List<String> gone = new ArrayList<>(items());
    List<String> added = new ArrayList<>(to.items());
    added.removeIf(gone::remove);
    return gainsAndLosses(path, added, gone);
  }

  private List<String> ofEntries(String path, Snapshot to) {
    Map<String, List<String>> paths = new LinkedHashMap<>(); // by what happened to them
    List<String> gone = new ArrayList<>();
    List<String> added = new ArrayList<>(to.items());
    List<String> unmatched = new ArrayList<>(to.labels);
    List<Snapshot> values = new ArrayList<>(to.parts);
    for (int i = 0; i < parts.size(); i++) {
      int at = unmatched.indexOf(labels.get(i));
      if (at < 0) {
        gone.add(items().get(i));
        continue;
      }
      unmatched.remove(at);
      added.remove(at);
      Snapshot after = values.remove(at);
      if (!after.equals(parts.get(i))) {
        paths
            .computeIfAbsent(parts.get(i).change("", after), any -> new ArrayList<>())
            .add(pathOf(path, i));
      }
    }
    List<String> changes = gainsAndLosses(path, added, gone);
    paths.forEach((change, where) -> changes.add(String.join(", ", where) + change));
    return changes;
  }

  private static List<String> gainsAndLosses(String path, List<String> added, List<String> gone) {
    List<String> changes = new ArrayList<>();
    if (!added.isEmpty()) {
      changes.add(path + " gains " + listed(added, 0));
    }
    if (!gone.isEmpty()) {
      changes.add(path + " loses " + listed(gone, 0));
    }
    return changes;
  }

  private String pathOf(String path, int part) {
    return form == Form.OBJECT
        ? path + "." + labels.get(part)
        : path + "[" + (form == Form.MAP ? labels.get(part) : part) + "]";
  }

  private List<String> items() {
    return IntStream.range(0, parts.size())
        .mapToObj(i -> (form == Form.MAP ? labels.get(i) + "=" : "") + parts.get(i).text())
        .toList();
  }

  private static String listed(List<String> items, int omitted) {
    int more = Math.max(0, items.size() - MOST_SHOWN) + omitted;
    return items.stream().limit(MOST_SHOWN).collect(Collectors.joining(", "))
        + (more > 0 ? ", … " + more + " more" : "");
  }
}
