package glomers.workbench.cli;

import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.UsageException;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Format;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Setting;
import glomers.workbench.scenario.Settings;
import glomers.workbench.text.FileError;
import glomers.workbench.text.Lines;
import glomers.workbench.workload.BroadcastWorkload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The flags of a scenario: one for each of its {@link Settings}. */
@HelpSection.In(HelpSection.CLUSTER)
final class ScenarioFlags {
  /** The one workload of this workbook. */
  private static final String WORKLOAD = "broadcast";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Mixin
  private CommandSpec settings =
      options(Settings.ALL.stream().filter(it -> it != Settings.NODES).toList());

  // The help lists the rarely used flags for node names together, and last.
  @Mixin private CommandSpec nodes = options(List.of(Settings.NODES));

  @Option(
      names = {"-n", "--node"},
      paramLabel = "NODE",
      description = "The name of one node. Can be repeated.")
  private List<String> single = List.of();

  @Option(
      names = "--nodes-file",
      paramLabel = "FILE",
      description = "A file with the nodes' names, one per line.")
  private Optional<Path> nodesFile = Optional.empty();

  @Option(
      names = {"-w", "--workload"},
      paramLabel = "NAME",
      description = "The workload, which must be 'broadcast'.")
  private String workload = WORKLOAD;

  private long chosenSeed = new SecureRandom().nextInt(1_000_000);

  /** The options of some settings. */
  static CommandSpec options(List<Setting<?>> settings) {
    CommandSpec options = CommandSpec.create();
    settings.forEach(setting -> options.addOption(option(setting)));
    return options;
  }

  private static OptionSpec option(Setting<?> setting) {
    Format<?> format = setting.format();
    OptionSpec.Builder option =
        OptionSpec.builder(setting.flag()).description(setting.help()).userObject(setting);
    if (format.label().isEmpty()) {
      return option.type(boolean.class).build();
    }
    option
        .paramLabel(format.label())
        .type(format.kind() == Format.Kind.LIST ? List.class : String.class);
    if (format.kind() == Format.Kind.LIST) {
      option.auxiliaryTypes(String.class);
    }
    if (!format.choices().isEmpty()) {
      option.completionCandidates(format.choices());
    }
    return option.build();
  }

  /**
   * The scenario of the flags.
   *
   * @param part the part under test; its challenge gives the settings without a flag
   * @throws UsageException if the flags make no valid scenario
   */
  Scenario scenario(Optional<String> part) {
    return scenario(part, chosenSeed);
  }

  /** The same for a program. Only a project's pom.xml can name a challenge that does not exist. */
  Scenario scenario(NamedProgram program) {
    Optional<String> unknown = program.challenge().filter(id -> Challenge.of(id).isEmpty());
    if (unknown.isPresent() && value(Settings.CHALLENGE).isEmpty()) {
      throw new UsageException(
          program.path().resolve("pom.xml") + ": " + noChallenge(unknown.get()));
    }
    return scenario(program.challenge());
  }

  /** The same, with a default for the seed. */
  Scenario scenario(Optional<String> part, long defaultSeed) {
    Challenge own = part.flatMap(Challenge::of).orElse(Challenge.NONE);
    return changed(ScenarioBuilder.of(own).seed(defaultSeed));
  }

  /** Replaces the settings for which a flag is given. */
  private Scenario changed(ScenarioBuilder scenario) {
    if (!workload.equals(WORKLOAD)) {
      throw new UsageException("--workload must be 'broadcast', but is '" + workload + "'");
    }
    Settings.ALL.forEach(setting -> apply(setting, scenario));
    List<String> names = new ArrayList<>(nodesFile.map(this::lines).orElse(List.of()));
    value(Settings.NODES).ifPresent(names::addAll);
    names.addAll(single);
    if (!names.isEmpty()) {
      scenario.nodes(names);
      refuseCount(names);
    }
    apply(Settings.NODE_COUNT, scenario); // overrides the names
    return UsageException.checking(scenario::build);
  }

  /** Warns on STDERR if a test will be cut short, because it may run for long until then. */
  static void warnOfLimit(Collection<Scenario> scenarios) {
    scenarios.stream()
        .flatMap(it -> BroadcastWorkload.expectedCutOff(it).stream())
        .findFirst()
        .ifPresent(text -> System.err.println(Lines.wrapped("warning: " + text)));
  }

  /** Refuses a number as the only name, because many wrong programs pass with one node. */
  private void refuseCount(List<String> names) {
    boolean isCount = names.size() == 1 && names.get(0).matches("[0-9]+");
    if (isCount && value(Settings.NODE_COUNT).isEmpty()) {
      throw new UsageException(
          "this would run a single node named '%s'. Did you mean --node-count %<s?"
              .formatted(names.get(0)));
    }
  }

  private List<String> lines(Path file) {
    try {
      String text = Files.readString(file).replace("\uFEFF", ""); // without a byte order mark
      return text.lines().map(String::strip).filter(it -> !it.isEmpty()).toList();
    } catch (IOException e) {
      throw new UsageException(
          "--nodes-file " + file + " can't be read: " + FileError.whyUnreadable(file, e));
    }
  }

  private <T> void apply(Setting<T> setting, ScenarioBuilder scenario) {
    value(setting).ifPresent(value -> setting.set(scenario, value));
  }

  /**
   * The value that a flag gives.
   *
   * @throws UsageException if it is not of its form
   */
  <T> Optional<T> value(Setting<T> setting) {
    Format<T> format = setting.format();
    Optional<String> word =
        matched()
            .filter(option -> option.userObject() == setting && option.getValue() != Boolean.FALSE)
            .findFirst()
            .map(ScenarioFlags::word);
    Optional<T> value = word.flatMap(format.parse());
    if (word.isPresent() && value.isEmpty()) {
      String wrong =
          Stream.of(word.get().split(",", -1))
              .filter(part -> format.parse().apply(part).isEmpty())
              .findFirst()
              .orElse(word.get());
      throw new UsageException(ArgumentErrors.refusal(setting, wrong));
    }
    return value;
  }

  /** Whether any flag except the seed is given. */
  boolean any() {
    return matched().anyMatch(option -> option.userObject() != Settings.SEED);
  }

  /** Whether a setting's flag is given, and no other flag of this class. */
  boolean isOnly(Setting<?> setting) {
    return value(setting).isPresent() && matched().count() == 1;
  }

  /**
   * The scenario of a file, with the settings replaced for which a flag is given.
   *
   * @throws UsageException if that makes no valid scenario, or if a flag would have no effect
   */
  Scenario over(Scenario file) {
    if (value(Settings.CHALLENGE).isPresent()) {
      throw new UsageException(
          "--challenge can't be used with --scenario. Set the challenge in the file instead, as in"
              + " \"challenge\": \"3d\"");
    }
    Scenario changed =
        changed(ScenarioBuilder.of(value(Settings.SEED).map(file::withSeed).orElse(file)));
    for (Setting<?> setting : Settings.ALL) {
      Optional<String> idle = setting.whyIdle(changed);
      if (idle.isPresent() && value(setting).isPresent()) {
        throw new UsageException(setting.flag() + " would have no effect: " + idle.get());
      }
    }
    return changed;
  }

  /** The given flags, as words. */
  List<String> words() {
    return matched()
        .flatMap(option ->
            option.arity().max() > 0
                ? Stream.of(option.longestName(), word(option))
                : Stream.of(option.longestName()))
        .toList();
  }

  /** The given flags of this class. */
  private Stream<OptionSpec> matched() {
    return command.commandLine().getParseResult().matchedOptions().stream()
        .distinct()
        .filter(
            option -> command.mixins().values().stream().anyMatch(mixin -> mine(mixin, option)));
  }

  private static boolean mine(CommandSpec mixin, OptionSpec option) {
    return mixin.userObject() instanceof ScenarioFlags
        && mixin.findOption(option.longestName()) != null;
  }

  /** Returns the challenge that an argument names, or reports a usage error. */
  static Challenge challenge(String id) {
    return Challenge.of(id).orElseThrow(() -> new UsageException(noChallenge(id)));
  }

  /** The error about a word that names no challenge. */
  private static String noChallenge(String word) {
    return "there is no challenge '"
        + word
        + "': choose one of "
        + String.join(", ", Challenge.ids());
  }

  /**
   * Returns a flag's last value as typed, or all values joined by commas if it is multi-valued.
   * Maelstrom's fault {@code kill} hits some nodes or all, so it becomes {@code crash,blackout}.
   */
  private static String word(OptionSpec option) {
    List<String> values = option.originalStringValues();
    if (option.userObject() == Settings.NEMESIS) {
      return String.join(",", values).replaceAll("(?i)(?<![^, ])kill(?![^, ])", "crash,blackout");
    }
    return option.isMultiValue() || values.isEmpty() ? String.join(",", values) : values.getLast();
  }
}
