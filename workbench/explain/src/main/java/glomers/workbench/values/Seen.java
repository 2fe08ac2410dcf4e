package glomers.workbench.values;

import static glomers.workbench.values.TransmissionText.names;

import glomers.workbench.text.Printable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Says what clients saw of a value: which nodes were asked to broadcast it, and what reads
 * contained.
 */
final class Seen {
  /** Maximum number of broadcasts of one value that are listed. */
  private static final int MAX_BROADCASTS = 3;

  /** How much of a read is quoted, in characters. */
  private static final int MAX_SHOWN = 120;

  private Seen() {}

  /** What happened to a lost value, from a history alone. */
  static Explanation ofHistory(long value, Calls calls) {
    // A history names no nodes, so these sentences begin with a description, which needs a capital.
    List<String> seen = new ArrayList<>(broadcasts(value, calls));
    seen.replaceAll(it -> it.substring(0, 1).toUpperCase(Locale.ROOT) + it.substring(1));
    seen.add(
        calls
            .lastWith(value)
            .map(read ->
                "It was last seen in a read from %s at %s.".formatted(read.node(), read.began()))
            .orElse("No read ever showed it."));
    lastWithout(value, calls).ifPresent(seen::add);
    calls
        .lastWithout(value)
        .flatMap(read -> calls.lastOddRead(read.node()))
        .map(Seen::instead)
        .ifPresent(seen::add);
    return new Explanation(value, "lost", "", seen, List.of(), List.of(), List.of());
  }

  /** Which nodes were asked to broadcast it, and whether they acknowledged it. */
  static List<String> broadcasts(long value, Calls calls) {
    List<ClientCall> broadcasts = calls.broadcastsOf(value);
    List<String> seen = new ArrayList<>();
    for (ClientCall call : broadcasts.subList(0, Math.min(MAX_BROADCASTS, broadcasts.size()))) {
      seen.add(
          "%s was asked to broadcast it %sat %s, %s."
              .formatted(
                  call.node(),
                  seen.isEmpty() ? "" : "again ",
                  call.began(),
                  (call.worked() ? "and " : "but ") + calls.answer(call)));
    }
    int more = broadcasts.size() - seen.size();
    if (more > 0) {
      seen.add("It was broadcast " + (more == 1 ? "once more." : more + " more times."));
    }
    return seen;
  }

  /** What the final reads contained. */
  static List<String> atTheEnd(long value, FinalReads end, Calls calls) {
    List<String> with = end.showing(value);
    List<String> without = end.lacking(value);
    List<String> parts = new ArrayList<>();
    if (with.isEmpty() && without.isEmpty()) {
      parts.add("no read succeeded");
    } else {
      String others = without.isEmpty() ? "" : ", but " + names(without) + " did not";
      parts.add(with.isEmpty() ? "no node showed it" : names(with) + " showed it" + others);
    }
    parts.addAll(failures(end));
    if (!end.unread().isEmpty()) {
      parts.add("No client read from " + names(end.unread()));
    }
    List<String> seen = new ArrayList<>();
    seen.add("At the end, " + String.join(". ", parts) + ".");
    if (without.isEmpty()) {
      lastWithout(value, calls).ifPresent(seen::add);
    }
    return seen;
  }

  /** The nodes whose final reads failed, grouped by the reason. */
  private static List<String> failures(FinalReads end) {
    Map<String, List<String>> nodes = new LinkedHashMap<>();
    end.failed()
        .forEach(node ->
            nodes.computeIfAbsent(end.failure(List.of(node)), same -> new ArrayList<>()).add(node));
    return nodes.values().stream().map(same -> names(same) + " " + end.failure(same)).toList();
  }

  private static Optional<String> lastWithout(long value, Calls calls) {
    return calls
        .lastWithout(value)
        .map(read ->
            "The last successful read, from %s at %s, did not show it."
                .formatted(read.node(), read.began()));
  }

  /** A read without it that shows what nobody had broadcast, or a value more than once. */
  static String instead(ClientCall read) {
    String shown = Printable.text(read.end().orElseThrow().reading().toString(), MAX_SHOWN);
    return "The read from %s at %s showed %s.".formatted(read.node(), read.began(), shown);
  }
}
