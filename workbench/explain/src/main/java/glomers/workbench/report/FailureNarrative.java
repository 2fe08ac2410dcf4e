package glomers.workbench.report;

import static glomers.workbench.finding.Phrases.count;

import glomers.workbench.finding.Phrases;
import glomers.workbench.history.Operation;
import glomers.workbench.history.Operation.Type;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.shrink.Shrinker.Shrunk;
import glomers.workbench.text.Line;
import glomers.workbench.values.ClientCall;
import glomers.workbench.values.Explanation;
import glomers.workbench.values.FinalReads;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes a small run in a few lines: its events, and what the nodes show at its end. */
public final class FailureNarrative {
  /** Maximum number of events that are shown. */
  private static final int MOST_EVENTS = 12;

  private static final int MAX_EXPLAINED_VALUES = 2;

  /** In a larger cluster, nodes with the same final read are named together. */
  private static final int MAX_NAMED_NODES = 5;

  private final Outcome outcome;
  private final List<Line> lines = new ArrayList<>();

  private FailureNarrative(Outcome outcome) {
    this.outcome = outcome;
  }

  /**
   * The lines about the smallest failing scenario. If it has too many events to show, they only
   * give its size and its faults, if those are few, and explain its first missing values.
   *
   * @param explanations those of the smallest scenario
   */
  public static List<Line> of(Shrunk shrunk, List<Explanation> explanations) {
    FailureNarrative narrative = new FailureNarrative(shrunk.outcome());
    List<Event> events = narrative.events();
    if (events.size() > MOST_EVENTS) {
      narrative.title(
          "After shrinking, the failure (%s) still has too many events to show"
              .formatted(shrunk.failure()),
          shrunk);
      List<Event> faults = new ArrayList<>(events);
      faults.removeAll(narrative.operations());
      if (faults.size() <= MOST_EVENTS / 2) {
        faults.forEach(narrative::event);
      }
      narrative.lines.addAll(whyLost(explanations));
    } else {
      narrative.title(
          "Smallest case with the same failure (%s), after %s"
              .formatted(shrunk.failure(), count(shrunk.runs(), "run")),
          shrunk);
      events.forEach(narrative::event);
      narrative.end();
      firstLost(explanations).forEach(narrative::why);
    }
    return narrative.lines;
  }

  /** Explains the first missing values of a run whose events are not shown. */
  public static List<Line> whyLost(List<Explanation> explanations) {
    List<Line> lines = new ArrayList<>();
    for (Explanation lost : firstLost(explanations)) {
      lines.add(Line.of("why is value " + lost.value() + " missing?"));
      lost.briefly().forEach(sentence -> lines.add(new Line("  ", sentence)));
    }
    return lines;
  }

  private static List<Explanation> firstLost(List<Explanation> explanations) {
    return explanations.stream().filter(Explanation::isLost).limit(MAX_EXPLAINED_VALUES).toList();
  }

  /**
   * The lines about a scenario that lists its operations, whatever the verdict; none if there are
   * too many events to show them all.
   */
  public static List<Line> ofWritten(Outcome outcome) {
    FailureNarrative narrative = new FailureNarrative(outcome);
    Schedule written = outcome.scenario().schedule();
    if (written.operations().isPresent() && written.invocations().size() <= MOST_EVENTS) {
      List<Event> events = narrative.events();
      if (events.size() <= MOST_EVENTS) {
        events.forEach(narrative::event);
        narrative.end();
      }
    }
    return narrative.lines;
  }

  private void title(String lead, Shrunk shrunk) {
    Scenario scenario = outcome.scenario();
    long broadcasts =
        scenario.schedule().invocations().stream()
            .filter(ask -> ask.broadcast().isPresent())
            .count();
    long reads = scenario.schedule().invocations().size() - broadcasts;
    String title =
        "%s: %s, %s, %s%s%s"
            .formatted(
                lead,
                count(scenario.nodeCount(), "node"),
                count(broadcasts, "broadcast"),
                reads == 0 ? "" : count(reads, "read") + ", ",
                count(scenario.schedule().scheduledFaults().size(), "fault"),
                ScenarioText.latencyAndTopology(scenario));
    lines.add(Line.of(title));
    scenario.faults().stream()
        .filter(kind -> !shrunk.faults().contains(kind))
        .map(kind ->
            "The workbench replaced one of the test's faults with a simpler one (%s) that causes the same failure."
                .formatted(kind))
        .forEach(this::sentence);
  }

  private List<Event> events() {
    List<Event> events = new ArrayList<>();
    List<Event> inHandlers = new ArrayList<>(); // crashes, which follow the request that is handled
    for (InjectedFault injected : outcome.injectedFaults()) {
      List<Event> own = injected.fault().atOutput() > 0 ? inHandlers : events;
      own.add(new Event(injected.begin(), begin(injected)));
      injected.end().ifPresent(end -> own.add(new Event(end, end(injected))));
    }
    events.addAll(operations());
    events.addAll(inHandlers);
    events.sort(Comparator.comparingLong(Event::time)); // stable, so equal times keep this order
    return events;
  }

  private static String begin(InjectedFault fault) {
    return fault.fault().kind().crashes()
        ? crashed(fault, " crashes", " crash") + " (" + fault.name() + ")"
        : fault.name() + " (" + fault.detail() + ") begins";
  }

  private static String end(InjectedFault fault) {
    return fault.fault().kind().crashes()
        ? crashed(fault, " restarts", " restart")
        : fault.name() + " (" + fault.detail() + ") ends";
  }

  private static String crashed(InjectedFault crash, String ofOne, String ofSeveral) {
    List<String> nodes = crash.fault().crashed();
    return String.join(", ", nodes) + (nodes.size() == 1 ? ofOne : ofSeveral);
  }

  /** The operations and their results, without the final reads. */
  private List<Event> operations() {
    return ClientCall.in(outcome.history(), outcome.scenario()::nodeOf).stream()
        .limit(outcome.scenario().schedule().invocations().size())
        .map(call -> new Event(call.begin().time(), describe(call)))
        .toList();
  }

  private String describe(ClientCall call) {
    Operation begun = call.begin();
    String what = begun.isBroadcast() ? "broadcast " + begun.broadcastValue() : "read";
    String answer = call.end().map(end -> answered(begun, end)).orElse("");
    return call.node() + " is asked to " + what + answer;
  }

  private String answered(Operation begun, Operation end) {
    String time = Operation.seconds(end.time());
    boolean isLater = !end.timedOut() && !time.equals(Operation.seconds(begun.time()));
    String when = isLater ? " at " + time + " s" : "";
    if (end.isOkRead()) {
      return ", and shows " + end.reading() + when;
    }
    if (end.type() == Type.OK) {
      return ", and acknowledges it" + when;
    }
    return " (it " + outcome.failures().of(begun, end) + when + ")";
  }

  /** What each node showed in its final read. */
  private void end() {
    FinalReads end = FinalReads.of(outcome);
    boolean isLarge = end.nodes().size() > MAX_NAMED_NODES;
    Map<Object, List<String>> alike = new LinkedHashMap<>();
    for (String node : end.nodes()) {
      Object key = isLarge && end.shown(node).isPresent() ? end.shown(node).get() : node;
      alike.computeIfAbsent(key, first -> new ArrayList<>()).add(node);
    }
    List<String> last = alike.values().stream().map(nodes -> finalRead(nodes, end)).toList();
    if (outcome.completed()) {
      lines.add(line("at the end", String.join(isLarge ? "; " : ", ", last)));
    }
  }

  private static String finalRead(List<String> alike, FinalReads end) {
    String verb = alike.size() == 1 ? " shows " : " show ";
    return Phrases.some(alike, MAX_NAMED_NODES)
        + end.shown(alike.get(0))
            .map(shown -> verb + shown)
            .orElseGet(() -> " " + end.failure(alike));
  }

  private void event(Event event) {
    lines.add(line(Operation.seconds(event.time) + " s", event.text));
  }

  /** The sentences call the value "it", so the first one has the value beside it. */
  private void why(Explanation explanation) {
    String name = "value " + explanation.value();
    for (String sentence : explanation.briefly()) {
      lines.add(line(name, sentence));
      name = "";
    }
  }

  private void sentence(String text) {
    lines.add(line("", text));
  }

  private static Line line(String name, String text) {
    return new Row(name, text).line();
  }

  private record Event(long time, String text) {}
}
