package glomers.workbench.scenario;

import static glomers.workbench.scenario.Format.plain;
import static glomers.workbench.scenario.Setting.Subject.FAULTS;
import static glomers.workbench.scenario.Setting.Subject.OPERATIONS;
import static glomers.workbench.scenario.Setting.Subject.SIZE;
import static glomers.workbench.scenario.Setting.Subject.SURROUNDINGS;
import static glomers.workbench.scenario.Setting.Subject.VERDICT;

import glomers.workbench.scenario.Latency.Distribution;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Declares all scenario settings. To add a setting, declare a constant here, add it to {@link
 * Scenario} and {@link ScenarioBuilder}, and write the code that uses it. The class is long because
 * it keeps each setting's whole definition in one place.
 */
public final class Settings {
  private static final List<Setting<?>> DECLARED = new ArrayList<>();

  public static final Setting<Challenge> CHALLENGE =
      setting(
              "challenge",
              SIZE,
              Format.of("ID", "one of " + Challenge.ids(), Challenge::of, Challenge::id)
                  .withChoices(Challenge.ids()))
          .value(
              it -> it.targets().flatMap(Challenge::withTargets).orElse(Challenge.NONE),
              ScenarioBuilder::challenge)
          .help(
              "Use the settings of challenge "
                  + Challenge.anyOf(Challenge.all())
                  + " (default: the program's challenge, if any). See the table below.")
          .defaultIf(it -> it.targets().isEmpty())
          .notInMaelstrom();

  public static final Setting<Long> NODE_COUNT =
      setting("node-count", SIZE, Format.whole(1, Scenario.MAX_NODES))
          .value(
              it -> (long) it.nodeCount(),
              (builder, count) -> builder.nodes((int) Math.min(count, Integer.MAX_VALUE)))
          .help("The number of nodes (default: see below).")
          .defaultIf(it -> !NodeNames.areNumbered(it.nodeIds()))
          .text(it -> count(it.nodeCount(), "node"))
          .forTargets();

  public static final Setting<List<String>> NODES =
      setting("nodes", SIZE, Format.texts("a list of names, such as [\"n1\", \"n2\"]"))
          .value(Scenario::nodeIds, ScenarioBuilder::nodes)
          .help("The nodes' names, separated by commas (default: n0, n1, ...).")
          .defaultIf(it -> NodeNames.areNumbered(it.nodeIds()));

  public static final Setting<Long> TIME_LIMIT =
      setting("time-limit", SIZE, Format.SECONDS)
          .value(Scenario::timeLimitNanos, ScenarioBuilder::timeLimit)
          .help("How long clients run (default: see below).")
          .defaultIf(it ->
              it.schedule().operations().isPresent()
                  && it.timeLimitNanos() == it.schedule().endNanos())
          .simplest(it -> it.schedule().endNanos())
          .text(it -> seconds(it.timeLimitNanos()))
          .forTargets()
          .maelstromLacks(
              it -> it.timeLimitNanos() == 0 || it.timeLimitNanos() % Scenario.seconds(1) != 0,
              "'s --time-limit must be a positive whole number of seconds");

  public static final Setting<Double> RATE =
      setting(
              "rate",
              OPERATIONS,
              Format.of(
                      "HZ",
                      "a number of operations per second, such as 10 or 0.5",
                      Format::decimal,
                      Format::plain)
                  .inFiles("a number", Format::number, rate -> rate))
          .value(Scenario::rate, ScenarioBuilder::rate)
          .help("Total operations per second (default: see below).")
          .text(it ->
              it.schedule()
                  .operations()
                  .map(written -> count(written.size(), "scheduled operation"))
                  .orElseGet(() -> "rate " + plain(it.rate())))
          .forTargets();

  public static final Setting<Clients> CONCURRENCY =
      setting("concurrency", SURROUNDINGS, Clients.FORMAT)
          .value(
              it -> new Clients(it.concurrency(), false),
              (builder, clients) -> builder.concurrency(clients::total))
          .help("The number of clients; 4n means four per node (default:" + " 1n).")
          .defaultIf(it -> it.concurrency() == it.nodeCount())
          .explicit()
          .simplest(it -> new Clients(1, true))
          .text(it -> count(it.concurrency(), "client"));

  public static final Setting<Long> LATENCY =
      setting("latency", SURROUNDINGS, Format.MILLIS)
          .value(it -> it.latency().meanNanos(), ScenarioBuilder::meanLatency)
          .help("Mean latency between nodes (default: 0, unless the challenge sets it).")
          .defaultIf(it -> it.latency().meanNanos() == 0 && it.targets().isEmpty())
          .explicit()
          .simplest(it -> 0L)
          .text(it -> latency(it.latency()))
          .forTargets();

  public static final Setting<Distribution> LATENCY_DIST =
      setting("latency-dist", SURROUNDINGS, Format.oneOf("DIST", List.of(Distribution.values())))
          .value(it -> it.latency().distribution(), ScenarioBuilder::latencies)
          .help("The latency distribution: ${COMPLETION-CANDIDATES} (default: constant).")
          .defaultIf(it -> it.latency().distribution() == Distribution.CONSTANT)
          .simplest(it -> Distribution.CONSTANT)
          .forTargets()
          .idleIf(it -> it.latency().meanNanos() == 0, "the latency is 0")
          .maelstromLacks(
              it ->
                  it.latency().meanNanos() == 0
                      && it.latency().distribution() != Distribution.CONSTANT,
              " needs a --latency of 1 or more, unless --latency-dist is constant");

  public static final Setting<Topology> TOPOLOGY =
      setting("topology", SURROUNDINGS, Format.oneOf("SPEC", List.of(Topology.values())))
          .value(Scenario::topology, ScenarioBuilder::topology)
          .help(
              "The topology to suggest to the nodes: ${COMPLETION-CANDIDATES}"
                  + " (default: grid).")
          .defaultIf(it -> it.topology() == Topology.GRID)
          .simplest(it -> Topology.GRID)
          .text(it -> "topology " + it.topology());

  public static final Setting<Long> TOPOLOGY_DELAY =
      setting("topology-delay", SURROUNDINGS, Format.MILLIS)
          .value(Scenario::topologyDelayNanos, ScenarioBuilder::topologyDelay)
          .help("The time from the last init_ok to topology (default: 0).")
          .defaultIf(it -> it.topologyDelayNanos() == 0)
          .simplest(it -> 0L)
          .text(it -> "topology " + seconds(it.topologyDelayNanos()) + " after init")
          .notInMaelstrom()
          .maelstromLacks(it -> it.topologyDelayNanos() > 0, " has no --topology-delay");

  public static final Setting<List<Fault.Kind>> NEMESIS =
      setting(
              "nemesis",
              FAULTS,
              Format.several(
                  "FAULTS[,FAULTS...]",
                  "'none' or comma-separated faults (" + Fault.Kind.names() + ")",
                  "a list of fault names (" + Fault.Kind.names() + ")",
                  Format.oneOf("FAULT", Fault.Kind.all())))
          .value(Scenario::faults, ScenarioBuilder::nemesis)
          .help(
              "The faults to inject, separated by commas: "
                  + Fault.Kind.names()
                  + ", or none (default: see below). kill means crash,blackout.")
          .defaultIf(it -> it.faults().isEmpty() && it.schedule().faults().isEmpty())
          .explicit()
          .text(it ->
              it.schedule()
                  .faults()
                  .map(written -> count(written.size(), "scheduled fault"))
                  .orElseGet(() -> faults(it)))
          .maelstromLacks(
              // Maelstrom's kill includes a blackout, but can't be limited to it.
              it ->
                  it.faults().stream()
                      .filter(kind -> !kind.crashes() || !it.faults().contains(CrashKind.CRASH))
                      .anyMatch(kind -> kind != FaultKind.PARTITION && kind != FaultKind.PAUSE),
              " supports only --nemesis partition and, after release 0.2.4, kill and pause. It lacks"
                  + " our other faults");

  public static final Setting<Long> NEMESIS_INTERVAL =
      setting("nemesis-interval", FAULTS, Format.SECONDS)
          .value(Scenario::nemesisIntervalNanos, ScenarioBuilder::intervalNanos)
          .help(
              "The mean duration of faults, and of the gaps between them (default: 10)."
                  + " Crashes are shorter.")
          .defaultIf(it ->
              it.faults().isEmpty() && it.nemesisIntervalNanos() == Scenario.DEFAULT_INTERVAL_NANOS)
          .idleIf(it -> it.faults().isEmpty(), "there are no faults");

  public static final Setting<Double> AVAILABILITY =
      setting(
              "availability",
              VERDICT,
              Format.of(
                      "FRACTION",
                      "'total' or a fraction such as 0.9",
                      argument ->
                          argument.equals("total") ? Optional.of(1.0) : Format.decimal(argument),
                      Format::plain)
                  .inFiles(
                      "\"total\" or a fraction from 0 to 1",
                      field -> field.equals("total") ? Optional.of(1.0) : Format.number(field),
                      share -> share))
          .value(it -> it.availability().orElse(0.0), ScenarioBuilder::availability)
          .help("The fraction of operations that must succeed, from 0 to 1, or \"total\" for all.")
          .defaultIf(it -> it.availability().isEmpty())
          .text(it -> "availability " + plain(it.availability().orElseThrow()));

  public static final Setting<Double> REPEAT_VALUES =
      setting(
              "repeat-values",
              OPERATIONS,
              // The flag takes no argument, so only a scenario file can set a custom fraction.
              Format.of("", "nothing", argument -> Optional.of(Scenario.REPEAT_SHARE), share -> "")
                  .inFiles(
                      "true, false, or a fraction from 0 to 1",
                      field ->
                          Format.number(field.equals(true) ? Scenario.REPEAT_SHARE : field)
                              .or(() -> Optional.of(0.0).filter(none -> field.equals(false)))
                              .filter(share -> share >= 0 && share <= 1),
                      share -> share))
          .value(Scenario::repeatShare, ScenarioBuilder::repeatValues)
          .help("Broadcast some values more than once, to test deduplication.")
          .defaultIf(it -> it.repeatShare() == 0)
          .text(it -> "values repeated")
          .notInMaelstrom()
          .maelstromLacks(
              it -> it.repeatShare() > 0, " has no --repeat-values: it sends each value once");

  public static final Setting<Boolean> STRICT =
      setting("strict", VERDICT, Format.FLAG)
          .value(Scenario::strict, ScenarioBuilder::strict)
          .help("Also fail on lesser problems, such as an exception in a handler.")
          .defaultIf(it -> !it.strict())
          .text(it -> "strict")
          .notInMaelstrom()
          .maelstromLacks(Scenario::strict, " has no --strict flag");

  public static final Setting<Long> SEED =
      setting("seed", Setting.Subject.SEED, Format.whole(Long.MIN_VALUE, Long.MAX_VALUE))
          .value(Scenario::seed, ScenarioBuilder::seed)
          .help("The seed for the workbench's random choices (default: random; `compare` uses 1).")
          .simplest(it -> 0L)
          .notInMaelstrom();

  /** All settings, in the order in which generated commands list them. */
  public static final List<Setting<?>> ALL = List.copyOf(DECLARED);

  /** All settings, in the order in which a scenario file lists them. */
  public static final List<Setting<?>> BY_SUBJECT =
      ALL.stream().sorted(Comparator.comparing(Setting::subject)).toList();

  private Settings() {}

  private static <T> Setting<T> setting(String name, Setting.Subject subject, Format<T> format) {
    Setting<T> setting = new Setting<>(name, subject, format);
    DECLARED.add(setting);
    return setting;
  }

  private static String count(int count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  private static String seconds(long nanos) {
    return Format.SECONDS.print().apply(nanos) + " s";
  }

  private static String latency(Latency latency) {
    String mean = "latency " + Format.MILLIS.print().apply(latency.meanNanos()) + " ms";
    return latency.meanNanos() == 0
        ? ""
        : latency.distribution() == Distribution.CONSTANT
            ? mean
            : mean + " (" + latency.distribution() + ")";
  }

  private static String faults(Scenario scenario) {
    return scenario.faults().stream().map(Fault.Kind::toString).collect(Collectors.joining("+"))
        + " every "
        + seconds(scenario.nemesisIntervalNanos())
        + " or so";
  }

  /** A number of clients, either in total or per node. */
  private record Clients(int number, boolean forEachNode) {
    private static final Pattern TEXT = Pattern.compile("([1-9][0-9]{0,4})(n?)");

    private static final Format<Clients> FORMAT =
        Format.of(
                "N|Nn",
                "a whole number of clients (such as 10, or 4n for four per node)",
                Clients::parse,
                Clients::toString)
            .asWholeNumber()
            .inFiles(
                "a number of clients (such as 10, or \"4n\" for four per node)",
                field -> parse(field.toString()),
                clients -> (long) clients.number);

    private static Optional<Clients> parse(String text) {
      Matcher matcher = TEXT.matcher(text);
      return matcher.matches()
          ? Optional.of(new Clients(Integer.parseInt(matcher.group(1)), text.endsWith("n")))
          : Optional.empty();
    }

    int total(int nodes) {
      return forEachNode ? number * nodes : number;
    }

    @Override
    public String toString() {
      return number + (forEachNode ? "n" : "");
    }
  }
}
