package glomers.workbench.report;

import glomers.workbench.finding.Phrases;
import glomers.workbench.history.Operation;
import glomers.workbench.journal.Transmission;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.text.Markup;
import glomers.workbench.values.ClientCall;
import glomers.workbench.values.Possession.Holding;
import glomers.workbench.values.Reply;
import glomers.workbench.values.ValueSpread;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Draws a space-time diagram of how one value spread, as an SVG image. Each node has a vertical
 * line, and time goes down. There is one row for each time at which something happened, so
 * distances are not to scale. An arrow is a message with the value, or in a lighter stroke, a reply
 * to one. A message that was not delivered ends in a cross. A shaded band is a fault. A node's line
 * is thick while the node has the value. Not thread-safe. The class is long because its style sheet
 * is in it.
 *
 * <p>The image has no script and refers to no other file. Its colours follow the reader's choice of
 * a light or dark theme.
 */
public final class SpaceTimeDiagram {
  /** Maximum number of messages that are drawn. */
  private static final int MAX_MESSAGES = 40;

  /** Maximum number of nodes that are drawn. Senders and receivers of drawn messages come first. */
  private static final int MAX_NODES = 13;

  private static final int LEFT = 84;
  private static final int TOP = 74;
  private static final int ROW = 20;

  /** The distance between messages that take no time and are sent at the same time. */
  private static final int PLACE = 10;

  /** How far short of its receiver's line a message ends if it was not delivered. */
  private static final int SHORT = 16;

  private static final int WIDTH = 860;
  private static final int RIGHT = 30;

  private static final String STYLE =
      """
      <style>
      text{font:12px sans-serif;fill:#1f2937}
      .title{font-size:15px;font-weight:bold}
      .note,.time{fill:#6b7280}
      .node{font-weight:bold;text-anchor:middle}
      .time,.end{text-anchor:end}
      .lane{stroke:#9ca3af;stroke-width:1.5}
      .has{stroke:#0072b2;stroke-width:6}
      .sent{stroke:#0072b2;stroke-width:1.5;fill:none;marker-end:url(#head)}
      .head{fill:#0072b2}
      .lost,.cross{stroke:#c2410c;stroke-width:1.5;fill:none}
      .lost{stroke-dasharray:5 3}
      .reply{opacity:.8}.reply *{stroke-width:1}
      .band{fill:#f59e0b;fill-opacity:.16}
      .mark{fill:#0072b2;stroke:#0072b2;stroke-width:1.5}
      .without{fill:#fff;stroke:#c2410c;stroke-width:1.5}
      .paper{fill:#fff}
      .halo{paint-order:stroke;stroke:#fff;stroke-width:4px;stroke-linejoin:round}
      @media (prefers-color-scheme:dark){
      text{fill:#e5e7eb}.note,.time{fill:#9ca3af}.paper,.without{fill:#111827}
      .has,.sent{stroke:#56b4e9}.head,.mark{fill:#56b4e9;stroke:#56b4e9}
      .lost,.cross,.without{stroke:#fb923c}.lane{stroke:#6b7280}.halo{stroke:#111827}}
      </style>
      """;

  private final ValueSpread spread;
  private final int width;
  private final List<Transmission> messages;
  private final List<Transmission> replies;
  private final List<String> nodes;
  private final List<ClientCall> calls;
  private final List<InjectedFault> faults;
  private final TreeMap<Long, Integer> rows = new TreeMap<>(); // the top of each time's row
  private final Map<Transmission, Integer> places = new LinkedHashMap<>(); // index in the row
  private final Map<Long, List<String>> labels = new TreeMap<>(); // of faults, by time
  private final int bottom;
  private final StringBuilder svg = new StringBuilder();

  private SpaceTimeDiagram(ValueSpread spread, int width) {
    this.width = width;
    this.spread = spread;
    messages = spread.messages().stream().limit(MAX_MESSAGES).toList();
    replies =
        spread.replies().stream()
            .filter(reply -> messages.contains(reply.request()))
            .map(Reply::message)
            .toList();
    List<Transmission> arrows =
        Stream.concat(messages.stream(), replies.stream())
            .sorted(Comparator.comparingLong(Transmission::id))
            .toList();
    nodes = nodes();
    calls = spread.calls().stream().filter(call -> nodes.contains(call.node())).toList();
    faults = faults();
    faults.forEach(this::addLabels);
    for (Transmission message : arrows) {
      rows.put(message.sent(), 0);
      if (message.arrived() != Transmission.NOT_YET) {
        rows.put(message.arrived(), 0);
      }
    }
    calls.forEach(call -> rows.put(timeOf(call), 0));
    faults.forEach(fault -> rows.put(begin(fault), 0));
    faults.forEach(fault -> fault.end().ifPresent(end -> rows.put(end, 0)));
    nodes.forEach(node -> held(node).forEach(held -> rows.put(held.from(), 0)));
    Map<Long, Integer> atOnce = new TreeMap<>();
    for (Transmission message : arrows) {
      if (message.arrived() == message.sent()) {
        places.put(message, atOnce.merge(message.sent(), 1, Integer::sum) - 1);
      }
    }
    int top = TOP;
    for (Map.Entry<Long, Integer> row : rows.entrySet()) {
      top += headroom(row.getKey());
      row.setValue(top);
      top += Math.max(ROW, atOnce.getOrDefault(row.getKey(), 0) * PLACE + PLACE);
    }
    bottom = top;
  }

  /**
   * The image.
   *
   * @param title a description of the run
   */
  public static String of(ValueSpread spread, String title) {
    return of(spread, "How value " + spread.value() + " spread", title, WIDTH);
  }

  /** The same with another heading, and a width in pixels. */
  public static String of(ValueSpread spread, String heading, String title, int width) {
    return new SpaceTimeDiagram(spread, width).draw(heading, title);
  }

  private String draw(String about, String title) {
    int height = bottom + (replies.isEmpty() ? 70 : 86);
    svg.append(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %s %s\" width=\"%s\" height=\"%s\""
            .formatted(width, height, width, height));
    svg.append(" role=\"img\" aria-label=\"")
        .append(Markup.escape(title + ". " + about))
        .append("\">\n");
    svg.append("<title>").append(Markup.escape(about)).append("</title>\n").append(STYLE);
    svg.append(
        "<defs><marker id=\"head\" viewBox=\"0 0 8 8\" refX=\"7\" refY=\"4\" markerWidth=\"7\""
            + " markerHeight=\"7\" orient=\"auto\"><path class=\"head\" d=\"M0 0L8 4L0 8z\"/>"
            + "</marker></defs>\n");
    svg.append("<rect class=\"paper\" width=\"%s\" height=\"%s\"/>\n".formatted(width, height));
    text("title", 16, 24, about);
    text("note", 16, 43, title);
    faults.forEach(this::band);
    rows.forEach((time, row) -> text("time", LEFT - 30, y(time) + 4, seconds(time)));
    nodes.forEach(this::lane);
    labels.forEach(this::labels);
    messages.forEach(this::message);
    if (!replies.isEmpty()) {
      svg.append("<g class=\"reply\">\n");
      replies.forEach(this::message);
      svg.append("</g>\n");
      text("note", 16, bottom + 72, "Lighter lines are replies.");
    }
    calls.forEach(this::call);
    text("note", 16, bottom + 24, "Time runs downwards (not to scale).");
    text("note", 16, bottom + 40, "A node's line is thick while it has the value.");
    text("note", 16, bottom + 56, note());
    return svg.append("</svg>\n").toString();
  }

  private String note() {
    List<String> parts = new ArrayList<>();
    parts.add(counted(messages.size(), "message", " with the value %s drawn"));
    if (spread.between() > 0) {
      parts.add(counted(spread.between(), "undelivered message", " %s omitted"));
    }
    long later = spread.later() + spread.messages().size() - messages.size();
    if (later > 0) {
      parts.add(counted(later, "later message", " %s omitted"));
    }
    spread
        .limit()
        .ifPresent(
            limit -> parts.add("only the first " + limit + " messages of the run were examined"));
    if (nodes.size() < spread.nodes().size()) {
      parts.add(nodes.size() + " of " + spread.nodes().size() + " nodes are drawn");
    }
    return String.join("; ", parts) + ".";
  }

  private static String counted(long count, String noun, String restWithVerb) {
    return Phrases.count(count, noun) + restWithVerb.formatted(count == 1 ? "is" : "are");
  }

  private List<String> nodes() {
    if (spread.nodes().size() <= MAX_NODES) {
      return spread.nodes();
    }
    List<String> some = new ArrayList<>();
    messages.forEach(
        message -> List.of(message.src(), message.dest()).forEach(node -> add(some, node)));
    spread.nodes().forEach(node -> add(some, node));
    return spread.nodes().stream().filter(some::contains).toList();
  }

  private static void add(List<String> some, String node) {
    if (some.size() < MAX_NODES && !some.contains(node)) {
      some.add(node);
    }
  }

  /** The faults during which something that is drawn happened, and crashes that took the value. */
  private List<InjectedFault> faults() {
    long first = spread.calls().stream().mapToLong(call -> call.begin().time()).min().orElse(0);
    long last = messages.stream().mapToLong(Transmission::sent).max().orElse(first);
    return spread.faults().stream()
        .filter(fault ->
            fault.begin() <= last && fault.end().orElse(Long.MAX_VALUE) >= first
                || fault.fault().paused().stream()
                    .flatMap(node -> held(node).stream())
                    .anyMatch(held -> held.from() == fault.end().orElse(-1))
                || replies.stream()
                    .anyMatch(reply -> reply.lostBy().equals(Optional.of(fault.name())))
                || fault.fault().crashed().stream().anyMatch(node -> tookFrom(node, fault)))
        .sorted(Comparator.comparingLong(InjectedFault::begin))
        .toList();
  }

  private void lane(String node) {
    int x = x(node);
    text("node", x, TOP - 12, node);
    line("lane", x, TOP - 6, x, bottom);
    for (Holding held : held(node)) {
      // The row of a crash may be a nanosecond late: see begin.
      int end = held.until() > rows.lastKey() ? bottom : top(rows.floorKey(held.until() + 1));
      line("has", x, y(held.from()), x, Math.max(y(held.from()), end));
    }
  }

  private List<Holding> held(String node) {
    return spread.held().getOrDefault(node, List.of());
  }

  /** Whether a node had the value when it crashed. */
  private boolean tookFrom(String node, InjectedFault crash) {
    return held(node).stream().anyMatch(held -> held.until() == crash.begin());
  }

  private void band(InjectedFault fault) {
    int top = top(begin(fault));
    int end = fault.end().isPresent() ? top(fault.end().getAsLong()) : bottom - ROW / 2;
    svg.append(
        "<rect class=\"band\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\"/>\n"
            .formatted(LEFT - 24, top, width - LEFT + 8, Math.max(0, end - top)));
  }

  private void addLabels(InjectedFault fault) {
    boolean isCrash = fault.fault().kind().crashes();
    String what = isCrash ? "%2$s crashed (%1$s)" : "%s: %s";
    addLabel(begin(fault), what.formatted(fault.name(), fault.detail()));
    if (isCrash && fault.end().orElse(0) > fault.begin()) {
      addLabel(fault.end().getAsLong(), fault.detail() + " restarted");
    }
  }

  private void addLabel(long time, String text) {
    labels.computeIfAbsent(time, first -> new ArrayList<>()).add(text);
  }

  private void labels(long time, List<String> texts) {
    for (int i = 0; i < texts.size(); i++) {
      text("note halo", LEFT + 9, top(time) + ROW * i + ROW / 2 + 3, texts.get(i));
    }
  }

  private void message(Transmission message) {
    if (!nodes.contains(message.src()) || !nodes.contains(message.dest())) {
      return;
    }
    int fromX = x(message.src());
    int toX = x(message.dest());
    int fromY = places.containsKey(message) ? placeOf(message) : y(message.sent());
    boolean ended = message.arrived() != Transmission.NOT_YET;
    int toY = places.containsKey(message) ? fromY : ended ? y(message.arrived()) : fromY + ROW / 2;
    if (message.isDelivered()) {
      line("sent", fromX, fromY, toX + (fromX < toX ? -5 : 5), toY);
    } else {
      int endX = toX - Integer.signum(toX - fromX) * SHORT;
      int endY = fromY + (toY - fromY) * 3 / 5;
      line("lost", fromX, fromY, endX, endY);
      svg.append(
          "<path class=\"cross\" d=\"M%s %sl10 10m0 -10l-10 10\"/>\n"
              .formatted(endX - 5, endY - 5));
    }
  }

  private void call(ClientCall call) {
    int x = x(call.node());
    int y = y(timeOf(call));
    boolean broadcast = call.begin().isBroadcast();
    boolean with = broadcast || call.shows(spread.value());
    svg.append(
        "<circle class=\"%s\" cx=\"%s\" cy=\"%s\" r=\"5\"/>\n"
            .formatted(with ? "mark" : "without", x, y));
    String what = broadcast ? "broadcast" : with ? "read shows it" : "read lacks it";
    boolean last = call.node().equals(nodes.getLast()) && nodes.size() > 1;
    text(last ? "halo end" : "halo", last ? x - 9 : x + 9, y + 4, what);
  }

  /** A call stands at its invocation, unless it has the value, and the node got that meanwhile. */
  private long timeOf(ClientCall call) {
    long begin = call.begin().time();
    long end =
        call.worked() && !call.lacks(spread.value()) ? call.end().orElseThrow().time() : begin;
    return held(call.node()).stream()
        .mapToLong(Holding::from)
        .filter(from -> begin < from && from <= end)
        .findFirst()
        .orElse(begin);
  }

  private int x(String node) {
    int gap = nodes.size() == 1 ? 0 : (width - LEFT - RIGHT) / (nodes.size() - 1);
    return LEFT + gap * nodes.indexOf(node);
  }

  private int placeOf(Transmission message) {
    return rows.get(message.sent()) + PLACE + PLACE * places.get(message);
  }

  /** The room above a row for the labels of faults that don't fit in it. */
  private int headroom(long time) {
    return ROW * Math.max(0, labels.getOrDefault(time, List.of()).size() - (hasCall(time) ? 0 : 1));
  }

  private boolean hasCall(long time) {
    return calls.stream().anyMatch(call -> timeOf(call) == time);
  }

  /** A crash in a handler follows the request that is handled, so it gets the next row. */
  private long begin(InjectedFault fault) {
    return fault.begin() + (fault.fault().atOutput() > 0 && hasCall(fault.begin()) ? 1 : 0);
  }

  private int top(long time) {
    return rows.get(time) - headroom(time);
  }

  private int y(long time) {
    return rows.get(time) + ROW / 2;
  }

  private void line(String type, int x1, int y1, int x2, int y2) {
    svg.append(
        "<line class=\"%s\" x1=\"%s\" y1=\"%s\" x2=\"%s\" y2=\"%s\"/>\n"
            .formatted(type, x1, y1, x2, y2));
  }

  private void text(String type, int x, int y, String content) {
    svg.append(
        "<text class=\"%s\" x=\"%s\" y=\"%s\">%s</text>\n"
            .formatted(type, x, y, Markup.escape(content)));
  }

  private static String seconds(long time) {
    return String.format(Locale.ROOT, "%s s", Operation.seconds(time));
  }
}
