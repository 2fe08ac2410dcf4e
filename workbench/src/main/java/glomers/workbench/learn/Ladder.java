package glomers.workbench.learn;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.learn.RealRun.Trait;
import glomers.workbench.races.Sharing;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * The steps to the solution of a challenge, in order. A chapter's ladder has the steps of the
 * chapters before it, too. Immutable. The class is long because it has the table of all steps.
 *
 * @param challenge the challenge at the top
 * @param skipped the names of steps that are not tried
 */
public record Ladder(Challenge challenge, List<Step> steps, Set<String> skipped) {
  /** The number of seeds of a ladder, all steps together. */
  static final int SEEDS = 200;

  private static final List<Step> OF_GOSSIP_GLOMERS =
      List.of(
          step("init", Challenge.C3A, "answers init", new ConversationCheck("topology"), Set.of()),
          step(
              "topology",
              Challenge.C3A,
              "acknowledges topology",
              new ConversationCheck("read"),
              Set.of()),
          step(
              "stores",
              Challenge.C3A,
              "stores values and reads them back",
              check(1, seed -> Scenarios.conversation(), Scenarios.conversation()),
              Set.of()),
          step(
                  "concurrent",
                  Challenge.C3A,
                  "keeps every value when requests come concurrently",
                  Check.All.of(
                      MistakeCheck.race(Sharing.CLIENTS),
                      new ScenarioCheck(
                          0,
                          seed -> Scenarios.rush(),
                          List.of(RealRun.of(Scenarios.rush()).with(Trait.ALONE))),
                      MistakeCheck.order(Sharing.CLIENTS)),
                  Set.of(FindingKind.DATA_RACE))
              .beyond("its only client sends one request at a time"),
          challenge(Challenge.C3A, RealRun.of(Scenarios.shortly(Challenge.C3A, 5))),
          step(
              "peers",
              Challenge.C3B,
              "tells its peers",
              Check.All.of(
                  MistakeCheck.race(Sharing.PEERS),
                  check(20, Scenarios::peers, Scenarios.peers(5)),
                  MistakeCheck.orderBesides(FindingKind.DUPLICATE_IN_READ, Sharing.PEERS)),
              Set.of(FindingKind.SENDS_TO_ITSELF)),
          step(
                  "lines",
                  Challenge.C3B,
                  "reads a long line that comes in pieces",
                  new ProcessCheck(List.of(RealRun.of(Scenarios.atOnce()).with(Trait.LONG_LINES))),
                  Set.of())
              .beyond("lines are that long only if your nodes write them"),
          step(
                  "duplicates",
                  Challenge.C3B,
                  "shows each value once",
                  Check.All.of(
                      check(
                          20,
                          Scenarios::twice,
                          Scenarios.twice(0),
                          Scenarios.twice(4),
                          Scenarios.twice(5)),
                      new EchoCheck(),
                      MistakeCheck.sameValues(),
                      MistakeCheck.order(Sharing.PEERS)),
                  Set.of(FindingKind.DUPLICATE_IN_READ))
              .beyond(
                  "its network copies no messages, its clients repeat no requests, and it accepts"
                      + " a read that shows a value twice"),
          step(
                  "storm",
                  Challenge.C3B,
                  "makes no message storm",
                  check(
                      20,
                      Scenarios::storm,
                      Scenarios.storm(2),
                      Scenarios.storm(Scenarios.SLOW_STORM)),
                  Set.of(FindingKind.MESSAGE_STORM, FindingKind.TOO_MUCH_UNDER_WAY))
              .beyond("it does not limit messages as long as clients get their replies"),
          challenge(Challenge.C3B, RealRun.of(Scenarios.shortly(Challenge.C3B, 5))),
          step(
              "partition",
              Challenge.C3C,
              "survives a partition",
              Check.All.of(
                  MistakeCheck.race(Sharing.TIMERS),
                  check(40, Scenarios::partition, Scenarios.partition(0), Scenarios.partition(30)),
                  MistakeCheck.order(Sharing.TIMERS)),
              Set.of()),
          step(
                  "quiet",
                  Challenge.C3C,
                  "sends at most steady gossip when nothing is new",
                  check(20, Scenarios::quiet, Scenarios.quietOfThree(), Scenarios.quiet(6)),
                  Set.of(FindingKind.NOT_QUIET, FindingKind.IGNORES_REPLY))
              .beyond("it counts messages, but does not limit them"),
          step(
                  "faults",
                  Challenge.C3C,
                  "survives loss, duplication, one-way cuts and pauses",
                  check(40, Scenarios::faults, Scenarios.faultsShortly()),
                  Set.of())
              .beyond("partitions are its only faults"),
          // The seed has a partition of 14 s: who waits longer and longer may miss its end.
          challenge(
              Challenge.C3C, RealRun.of(Scenarios.challenge(Challenge.C3C, 6)).with(Trait.SILENT)),
          targets(Challenge.C3D),
          targets(Challenge.C3E));

  private static final List<Step> ALL =
      Stream.of(
              OF_GOSSIP_GLOMERS,
              CrashSteps.ALL,
              List.of(
                  challenge(Challenge.CRASH, RealRun.of(Scenarios.challenge(Challenge.CRASH, 5)))))
          .flatMap(List::stream)
          .toList();

  public Ladder {
    steps = List.copyOf(steps);
    skipped = Set.copyOf(skipped);
  }

  /** A ladder of which all steps are tried. */
  public Ladder(Challenge challenge, List<Step> steps) {
    this(challenge, steps, Set.of());
  }

  /** The ladder to a challenge, for programs that run in this process. */
  public static Ladder to(Challenge challenge) {
    Ladder all = ofProcesses(challenge);
    return new Ladder(
        challenge, all.steps.stream().filter(step -> !step.check().isForProcesses()).toList());
  }

  /**
   * The ladder to a challenge, for programs whose nodes are processes. A program for 3e may miss
   * the targets of 3d, which is no step to it.
   */
  public static Ladder ofProcesses(Challenge challenge) {
    List<Step> steps =
        ALL.stream()
            .filter(step -> step.challenge().compareTo(challenge) <= 0)
            .filter(step -> step.challenge() == challenge || step.challenge().targets().isEmpty())
            .toList();
    return new Ladder(challenge, atTop(steps));
  }

  /**
   * The same ladder without some steps.
   *
   * @param ids their names; those of steps to other challenges have no effect
   * @throws IllegalArgumentException if no step with that name can be skipped
   */
  public Ladder skipping(Collection<String> ids) {
    for (String id : ids) {
      if (!optional().contains(id)) {
        throw new IllegalArgumentException(
            "there is no step '%s' that can be skipped: choose one of %s"
                .formatted(id, String.join(", ", optional())));
      }
    }
    return new Ladder(challenge, steps, Set.copyOf(ids));
  }

  /** The names of all steps that people can skip, because they ask for more than a challenge. */
  public static List<String> optional() {
    return ALL.stream().filter(step -> step.extra().isPresent()).map(Step::id).toList();
  }

  /** Whether a missing sync goes unnoticed, because the nodes that crash are processes. */
  boolean missesSyncs() {
    return challenge == Challenge.CRASH
        && steps.stream().anyMatch(step -> step.check().isForProcesses());
  }

  boolean skips(Step step) {
    return skipped.contains(step.id());
  }

  /** The steps to all challenges. */
  static List<Step> all() {
    return ALL;
  }

  /** The number of seeds of all steps. */
  public int seeds() {
    return seeds(steps.stream().filter(step -> !skips(step)).toList());
  }

  /**
   * What counts at a step: everything that no later or skipped step is about. What only a later
   * challenge asks for is remarked on.
   */
  StepJudge judge(Step step) {
    Set<FindingKind> others = new LinkedHashSet<>();
    Map<FindingKind, Challenge> later = new EnumMap<>(FindingKind.class);
    for (Step next : ALL.subList(1 + ids().indexOf(step.id()), ALL.size())) {
      others.addAll(next.kinds());
      if (next.challenge().compareTo(challenge) > 0) {
        next.kinds().forEach(kind -> later.putIfAbsent(kind, next.challenge()));
      }
    }
    ALL.stream().filter(this::skips).forEach(next -> others.addAll(next.kinds()));
    return new StepJudge(others, later);
  }

  private static List<String> ids() {
    return ALL.stream().map(Step::id).toList();
  }

  /**
   * Gives the challenge of the last chapter the seeds that the other steps leave. One run of each
   * ladder waits ten seconds before the last reads: that of challenge 3c, or else one of its own.
   */
  private static List<Step> atTop(List<Step> steps) {
    List<Step> all = new ArrayList<>(steps);
    int last = all.size() - 1;
    Step top = all.get(last);
    if (top.check() instanceof ScenarioCheck check && top.challenge().targets().isEmpty()) {
      ScenarioCheck more = check.withRuns(check.runs() + Math.max(0, SEEDS - seeds(steps)));
      boolean isSilent =
          steps.stream()
              .flatMap(step -> step.check().real().stream())
              .anyMatch(run -> run.has(Trait.SILENT));
      all.set(
          last,
          top.with(
              isSilent
                  ? more
                  : more.with(RealRun.of(Scenarios.silence(top.challenge())).with(Trait.SILENT))));
    }
    return all;
  }

  private static int seeds(List<Step> steps) {
    return steps.stream().mapToInt(step -> step.check().seeds()).sum();
  }

  private static Step challenge(Challenge challenge, RealRun real) {
    return step(
        "challenge-" + challenge.id(),
        challenge,
        "solves challenge " + challenge.id(),
        new ScenarioCheck(20, seed -> Scenarios.challenge(challenge, seed), List.of(real)),
        Set.of());
  }

  private static Step targets(Challenge challenge) {
    return step(
        "targets-" + challenge.id(),
        challenge,
        "meets the targets of challenge " + challenge.id(),
        new ScenarioCheck(
            2,
            seed -> Scenarios.targets(challenge, seed),
            List.of(RealRun.of(Scenarios.targets(challenge, 0)).with(Trait.ALONE))),
        Set.of());
  }

  private static ScenarioCheck check(int runs, LongFunction<Scenario> simulated, Scenario... real) {
    return new ScenarioCheck(runs, simulated, Stream.of(real).map(RealRun::of).toList());
  }

  private static Step step(
      String id, Challenge challenge, String sentence, Check check, Set<FindingKind> kinds) {
    return new Step(id, challenge, sentence, check, kinds);
  }
}
