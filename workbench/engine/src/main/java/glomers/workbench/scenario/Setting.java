package glomers.workbench.scenario;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Defines one setting of a scenario: its command-line flag, its field in scenario files, and how it
 * appears in generated commands and summaries. {@link Settings} declares all instances, and no
 * other class modifies them.
 */
public final class Setting<T> {
  /** The aspect of a test that a setting controls. Scenario files list settings in this order. */
  public enum Subject {
    SIZE,
    /** Settings for random operations. They are ignored if the scenario lists its operations. */
    OPERATIONS,
    SURROUNDINGS,
    /** Settings for random faults. They are ignored if the scenario lists its faults. */
    FAULTS,
    VERDICT,
    SEED
  }

  private final String name;
  private final Subject subject;
  private final Format<T> format;
  private Function<Scenario, T> get;
  private BiConsumer<ScenarioBuilder, T> set;
  private String help = "";
  private Predicate<Scenario> isDefault = scenario -> false;
  private boolean explicit;
  private boolean affectsTargets;
  private Optional<Function<Scenario, T>> simplest = Optional.empty();
  private Function<Scenario, String> text = scenario -> "";
  private Function<Scenario, Optional<String>> idle = scenario -> Optional.empty();
  private boolean inMaelstrom = true;
  private Function<Scenario, Optional<String>> maelstromProblem = scenario -> Optional.empty();

  Setting(String name, Subject subject, Format<T> format) {
    this.name = name;
    this.subject = subject;
    this.format = format;
  }

  /** Defines how to get this setting's value from a scenario and set it on a builder. */
  Setting<T> value(Function<Scenario, T> getter, BiConsumer<ScenarioBuilder, T> setter) {
    get = getter;
    set = setter;
    return this;
  }

  Setting<T> help(String description) {
    help = description;
    return this;
  }

  /** Defines when this setting may be omitted because its value is the default or is implied. */
  Setting<T> defaultIf(Predicate<Scenario> condition) {
    isDefault = condition;
    return this;
  }

  /**
   * Declares that the command for repeating a run must include this setting even if its value is
   * the default. Another version of the workbench may have a different default.
   */
  Setting<T> explicit() {
    explicit = true;
    return this;
  }

  /** Declares that performance targets apply only if this setting has the challenge's value. */
  Setting<T> forTargets() {
    affectsTargets = true;
    return this;
  }

  /** Defines the value to try when shrinking a failing scenario. */
  Setting<T> simplest(Function<Scenario, T> value) {
    simplest = Optional.of(value);
    return this;
  }

  /**
   * Defines how a scenario's one-line summary describes this setting. Default values are omitted
   * from the summary, except for {@link Subject#SIZE} settings.
   */
  Setting<T> text(Function<Scenario, String> description) {
    text = description;
    return this;
  }

  /** Declares that this setting has no effect when {@code condition} holds, and why. */
  Setting<T> idleIf(Predicate<Scenario> condition, String why) {
    idle = scenario -> Optional.of(why).filter(reason -> condition.test(scenario));
    return this;
  }

  /** Declares that Maelstrom has no flag for this setting. */
  Setting<T> notInMaelstrom() {
    inMaelstrom = false;
    return this;
  }

  /**
   * Declares that Maelstrom cannot run the scenarios that match {@code condition}.
   *
   * @param limitation the error text after the word "Maelstrom", such as {@code " has no --strict"}
   */
  Setting<T> maelstromLacks(Predicate<Scenario> condition, String limitation) {
    maelstromProblem =
        scenario -> Optional.of(limitation).filter(lacking -> condition.test(scenario));
    return this;
  }

  /** Returns this setting's field name in scenario files. */
  public String name() {
    return name;
  }

  /** Returns this setting's command-line flag, including the leading dashes. */
  public String flag() {
    return "--" + name;
  }

  public Subject subject() {
    return subject;
  }

  public Format<T> format() {
    return format;
  }

  /** Returns this setting's description for the command-line help. */
  public String help() {
    return help;
  }

  /** Whether performance targets apply only if this setting has the challenge's value. */
  public boolean isForTargets() {
    return affectsTargets;
  }

  /**
   * Returns why Maelstrom cannot run {@code scenario} with this setting, or empty if it can. The
   * text, such as {@code " has no --strict"}, completes a sentence that begins with "Maelstrom".
   */
  public Optional<String> problemOfMaelstrom(Scenario scenario) {
    return maelstromProblem.apply(scenario);
  }

  /**
   * Returns the reason, if any, why {@code schedule} makes this setting irrelevant. For example,
   * settings for random faults have no effect if the schedule lists its faults explicitly.
   */
  public Optional<String> whyWrittenOut(Schedule schedule) {
    boolean operations = subject == Subject.OPERATIONS && schedule.operations().isPresent();
    boolean faults = subject == Subject.FAULTS && schedule.faults().isPresent();
    return operations || faults
        ? Optional.of("the scenario lists its own " + (faults ? "faults" : "operations"))
        : Optional.empty();
  }

  /** Returns why this setting has no effect in {@code scenario}; empty if it has an effect. */
  public Optional<String> whyIdle(Scenario scenario) {
    return whyWrittenOut(scenario.schedule()).or(() -> idle.apply(scenario));
  }

  /**
   * Describes this setting for a scenario's one-line summary, or returns an empty string if the
   * summary omits it.
   */
  public String text(Scenario scenario) {
    return subject != Subject.SIZE && isDefault.test(scenario) ? "" : text.apply(scenario);
  }

  /**
   * Returns this setting's flag and value for the command that repeats a run; empty if they can be
   * omitted.
   */
  public List<String> repeated(Scenario scenario) {
    return arguments(scenario, explicit);
  }

  /**
   * Returns this setting's flag and value for Maelstrom's command line; empty if they can be
   * omitted, or if Maelstrom has no such flag.
   */
  public List<String> forMaelstrom(Scenario scenario) {
    return inMaelstrom ? arguments(scenario, subject == Subject.SURROUNDINGS) : List.of();
  }

  private List<String> arguments(Scenario scenario, boolean always) {
    boolean needed = !isDefault.test(scenario) && whyIdle(scenario).isEmpty();
    return !always && !needed
        ? List.of()
        : format.label().isEmpty() ? List.of(flag()) : List.of(flag(), word(scenario));
  }

  /** Formats this setting's value in {@code scenario} as a command-line argument. */
  public String word(Scenario scenario) {
    return format.print().apply(get.apply(scenario));
  }

  /**
   * Whether this setting's value in {@code scenario} is unchanged when it is formatted as a
   * command-line argument and parsed again.
   */
  public boolean hasExactWord(Scenario scenario) {
    return format.parse().apply(word(scenario)).equals(Optional.of(get.apply(scenario)));
  }

  /** Returns the value to write to a scenario file for this setting; empty if it can be omitted. */
  public Optional<Object> field(Scenario scenario) {
    return isDefault.test(scenario) || whyWrittenOut(scenario.schedule()).isPresent()
        ? Optional.empty()
        : Optional.of(format.write().apply(get.apply(scenario)));
  }

  public void set(ScenarioBuilder scenario, T value) {
    set.accept(scenario, value);
  }

  /**
   * Returns a copy of {@code scenario} with this setting at its simplest value, or an unchanged
   * copy if no simplest value is defined.
   */
  public Scenario simpler(Scenario scenario) {
    ScenarioBuilder builder = ScenarioBuilder.of(scenario);
    simplest.ifPresent(value -> set(builder, value.apply(scenario)));
    return builder.build();
  }
}
