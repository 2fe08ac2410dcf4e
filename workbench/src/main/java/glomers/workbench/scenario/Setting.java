package glomers.workbench.scenario;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A setting of a scenario: all that flags, scenario files, commands and texts need to know about
 * it. {@link Settings} has all of them, and no other class changes one.
 */
public final class Setting<T> {
  /** What a setting decides. In a scenario file, the settings are in this order. */
  public enum Subject {
    SIZE,
    /** Which operations are drawn; a schedule has its own. */
    OPERATIONS,
    SURROUNDINGS,
    /** Which faults are drawn; a schedule has its own. */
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
  private Predicate<Scenario> usual = scenario -> false;
  private boolean explicit;
  private boolean target;
  private Optional<Function<Scenario, T>> simplest = Optional.empty();
  private Function<Scenario, String> text = scenario -> "";
  private Function<Scenario, Optional<String>> idle = scenario -> Optional.empty();
  private boolean inMaelstrom = true;
  private Function<Scenario, Optional<String>> problem = scenario -> Optional.empty();

  Setting(String name, Subject subject, Format<T> format) {
    this.name = name;
    this.subject = subject;
    this.format = format;
  }

  /** Its value in a scenario, and how to set it. */
  Setting<T> value(Function<Scenario, T> getter, BiConsumer<ScenarioBuilder, T> setter) {
    get = getter;
    set = setter;
    return this;
  }

  Setting<T> help(String description) {
    help = description;
    return this;
  }

  /** Where this holds, the value goes without saying. */
  Setting<T> usualIf(Predicate<Scenario> condition) {
    usual = condition;
    return this;
  }

  /** A command that repeats a run has it, also if it is usual: another version may have another. */
  Setting<T> explicit() {
    explicit = true;
    return this;
  }

  /** Targets are judged only if the scenario has the challenge's value. */
  Setting<T> forTargets() {
    target = true;
    return this;
  }

  /** The value to try if a failure is shrunk. */
  Setting<T> simplest(Function<Scenario, T> value) {
    simplest = Optional.of(value);
    return this;
  }

  /** What the line about a scenario says, unless the value is usual; of its size, always. */
  Setting<T> text(Function<Scenario, String> words) {
    text = words;
    return this;
  }

  /** Where this holds, the setting decides nothing. */
  Setting<T> idleIf(Predicate<Scenario> condition, String why) {
    idle = scenario -> Optional.of(why).filter(reason -> condition.test(scenario));
    return this;
  }

  /** A real Maelstrom has no such setting. */
  Setting<T> notInMaelstrom() {
    inMaelstrom = false;
    return this;
  }

  /** What a real Maelstrom can't do, such as {@code has no --strict}. */
  Setting<T> maelstromLacks(Predicate<Scenario> condition, String what) {
    problem = scenario -> Optional.of(what).filter(lacking -> condition.test(scenario));
    return this;
  }

  /** Its name in a scenario file. */
  public String name() {
    return name;
  }

  /** Its flag on the command line. */
  public String flag() {
    return "--" + name;
  }

  public Subject subject() {
    return subject;
  }

  public Format<T> format() {
    return format;
  }

  /** Its description in the help. */
  public String help() {
    return help;
  }

  /** Whether targets are judged only with the challenge's value. */
  public boolean isForTargets() {
    return target;
  }

  /** What a real Maelstrom can't do with the value in a scenario; empty if there is nothing. */
  public Optional<String> problemOfMaelstrom(Scenario scenario) {
    return problem.apply(scenario);
  }

  /** Why a schedule decides what the setting would; empty if it does not. */
  public Optional<String> whyWrittenOut(Schedule schedule) {
    boolean operations = subject == Subject.OPERATIONS && schedule.operations().isPresent();
    boolean faults = subject == Subject.FAULTS && schedule.faults().isPresent();
    return operations || faults
        ? Optional.of("the " + (faults ? "faults" : "operations") + " are written out")
        : Optional.empty();
  }

  /** Why the setting decides nothing in a scenario; empty if it does. */
  public Optional<String> whyIdle(Scenario scenario) {
    return whyWrittenOut(scenario.schedule()).or(() -> idle.apply(scenario));
  }

  /** What the line about a scenario says of it; empty if that is nothing. */
  public String text(Scenario scenario) {
    return subject != Subject.SIZE && usual.test(scenario) ? "" : text.apply(scenario);
  }

  /** The flag of the command that repeats a run, and its value; nothing if neither is needed. */
  public List<String> repeated(Scenario scenario) {
    return words(scenario, explicit);
  }

  /** Whether a real Maelstrom has its flag. */
  public boolean isInMaelstrom() {
    return inMaelstrom;
  }

  /** The flag for a real Maelstrom, and its value; nothing if neither is needed. */
  public List<String> forMaelstrom(Scenario scenario) {
    return inMaelstrom ? words(scenario, subject == Subject.SURROUNDINGS) : List.of();
  }

  private List<String> words(Scenario scenario, boolean always) {
    boolean needed = !usual.test(scenario) && whyIdle(scenario).isEmpty();
    return !always && !needed
        ? List.of()
        : format.label().isEmpty() ? List.of(flag()) : List.of(flag(), word(scenario));
  }

  /** The value in a scenario as a word of the command line. */
  public String word(Scenario scenario) {
    return format.print().apply(get.apply(scenario));
  }

  /** Whether that word means exactly this value. */
  public boolean hasExactWord(Scenario scenario) {
    return format.parse().apply(word(scenario)).equals(Optional.of(get.apply(scenario)));
  }

  /** The field of a scenario file; empty if it needs none. */
  public Optional<Object> field(Scenario scenario) {
    return usual.test(scenario) || whyWrittenOut(scenario.schedule()).isPresent()
        ? Optional.empty()
        : Optional.of(format.write().apply(get.apply(scenario)));
  }

  /** Sets its value. */
  public void set(ScenarioBuilder scenario, T value) {
    set.accept(scenario, value);
  }

  /** The scenario with the simplest value; the same if it has none. */
  public Scenario simpler(Scenario scenario) {
    ScenarioBuilder builder = ScenarioBuilder.of(scenario);
    simplest.ifPresent(value -> set(builder, value.apply(scenario)));
    return builder.build();
  }
}
