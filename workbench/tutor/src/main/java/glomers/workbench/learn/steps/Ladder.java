package glomers.workbench.learn.steps;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.learn.steps.RealRun.Trait;
import glomers.workbench.scenario.Challenge;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The steps to the solution of a challenge, in order. A chapter's ladder has the steps of the
 * chapters before it, too. Immutable.
 *
 * @param challenge the challenge at the top
 * @param skipped the names of steps that are not tried
 */
public record Ladder(Challenge challenge, List<Step> steps, Set<String> skipped) {
  /** The number of seeds of a ladder, all steps together. */
  public static final int SEEDS = 200;

  // The work of a step that solves no challenge, in short messages.
  private static final long SHARE_PER_SEED = 800;
  private static final long MIN_SHARE = 35_000;

  private static final List<Step> ALL =
      Stream.concat(GlomersSteps.ALL.stream(), CrashSteps.ALL.stream()).toList();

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
    return new Ladder(
        challenge, stepsTo(challenge).filter(step -> !step.check().isForProcesses()).toList());
  }

  /** The ladder to a challenge, for programs whose nodes are processes. */
  public static Ladder ofProcesses(Challenge challenge) {
    return new Ladder(challenge, stepsTo(challenge).map(Step::forProcesses).toList());
  }

  /** A program for 3e may miss the targets of 3d, which is no step to it. */
  private static Stream<Step> stepsTo(Challenge challenge) {
    List<Step> steps =
        ALL.stream()
            .filter(step -> step.challenge().compareTo(challenge) <= 0)
            .filter(step -> step.challenge() == challenge || step.challenge().targets().isEmpty())
            .toList();
    return atTop(steps).stream().map(step -> extended(step, challenge));
  }

  /**
   * Adds a step's edge cases, and its sparse runs if it solves {@code crash}. The goal's own step
   * runs the whole challenge with the seeds of the table of costs, instead of its own.
   */
  private static Step extended(Step step, Challenge goal) {
    List<Check> checks = new ArrayList<>(List.of(step.check()));
    checks.addAll(Edges.of(step));
    if (step.solves(goal) && CostSeeds.appliesTo(goal)) {
      checks.set(0, ((ScenarioCheck) step.check()).withRuns(Scenarios.SHORT_CHALLENGES));
      checks.add(new CostSeeds(goal));
    }
    if (step.solves(Challenge.CRASH)) {
      checks.add(0, SparseRuns.CRASHES);
    }
    return checks.size() == 1 ? step : step.with(new Check.All(checks));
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
            "'%s' is not a step that can be skipped: choose one of %s"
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
  public boolean missesSyncs() {
    return challenge == Challenge.CRASH
        && steps.stream().anyMatch(step -> step.check().isForProcesses());
  }

  public boolean skips(Step step) {
    return skipped.contains(step.id());
  }

  /** The steps to all challenges. */
  public static List<Step> all() {
    return ALL;
  }

  /** The number of seeds of all steps. */
  public int seeds() {
    return seeds(steps.stream().filter(step -> !skips(step)).toList());
  }

  /**
   * What counts at a step: everything that no later or skipped step is about. What only a later
   * challenge asks for is remarked on. Skipping a step does not let the required steps after it
   * pass with aborted runs.
   */
  public StepJudge judge(Step step) {
    Set<FindingKind> others = new LinkedHashSet<>();
    Map<FindingKind, Challenge> later = new EnumMap<>(FindingKind.class);
    for (Step next : ALL.subList(1 + ids().indexOf(step.id()), ALL.size())) {
      others.addAll(next.kinds());
      if (next.challenge().compareTo(challenge) > 0) {
        next.kinds().forEach(kind -> later.putIfAbsent(kind, next.challenge()));
      }
    }
    Set<FindingKind> excused = new LinkedHashSet<>();
    ALL.stream()
        .filter(next -> skips(next) && next.challenge().compareTo(challenge) <= 0)
        .forEach(next -> excused.addAll(next.kinds()));
    Set<FindingKind> fatal = new LinkedHashSet<>(excused);
    fatal.removeAll(others);
    others.addAll(fatal);
    boolean isChallenge = step.solves(step.challenge()) || step.challenge().targets().isPresent();
    return new StepJudge(
        others, later, step.extra().isEmpty() ? fatal : Set.of(), excused, isChallenge);
  }

  /** Returns a new share of work for a step. It is enough for all seeds of our solutions. */
  public WorkShare share(Step step) {
    if (!step.solves(step.challenge())) {
      return new WorkShare(Math.max(MIN_SHARE, SHARE_PER_SEED * step.check().seeds()));
    }
    long share =
        switch (step.challenge()) {
          case CRASH -> 150_000;
          case C3C -> 125_000;
          default -> 72_000;
        };
    return new WorkShare(
        step.solves(challenge) ? 2 * share : share); // the goal also measures costs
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
      if (top.solves(Challenge.C3B)) { // on the way to a later goal, 3c's run is the long one
        RealRun whole = RealRun.of(Scenarios.full(Challenge.C3B, 0));
        more = new ScenarioCheck(more.runs(), more.simulated(), List.of(whole));
      }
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
}
