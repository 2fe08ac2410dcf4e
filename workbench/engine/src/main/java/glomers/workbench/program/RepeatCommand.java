package glomers.workbench.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.Setting;
import glomers.workbench.scenario.Settings;
import glomers.workbench.scenario.file.ScenarioFile;
import glomers.workbench.text.Printable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The commands that run a program again, quoted for a shell. All settings are explicit, so a change
 * of a default does not change what a command does. Thread-safe.
 */
public final class RepeatCommand {
  /** How the workbench was started, as typed; the launcher says it. */
  private static final String LAUNCHER = System.getProperty("glomers.name", "./glomers");

  private static final HexFormat BYTES = HexFormat.of().withPrefix("\\x");

  private RepeatCommand() {}

  /** The word with which the user starts the workbench, such as {@code ./glomers}. */
  public static String launcher() {
    return quoted(LAUNCHER);
  }

  /** Runs the program in a scenario. */
  public static String of(String verb, SystemUnderTest system, Scenario scenario) {
    List<String> flags = new ArrayList<>(flags(scenario));
    // No flag but the choice of another challenge removes the targets of the program's own.
    if (scenario.targets().isEmpty() && !flags.contains("--scenario") && hasTargets(system)) {
      flags.addAll(0, List.of(Settings.CHALLENGE.flag(), Challenge.C3B.id()));
    }
    return of(verb, system, flags);
  }

  private static boolean hasTargets(SystemUnderTest system) {
    return system.origin() instanceof SystemUnderTest.FromSource program
        && program
            .word()
            .flatMap(OurProgram::named)
            .map(OurProgram::challenge)
            .or(() -> new JavaProject(program.directory()).challenge().flatMap(Challenge::of))
            .flatMap(Challenge::targets)
            .isPresent();
  }

  /** Runs the program in the scenario of a file. */
  public static String of(String verb, SystemUnderTest system, Path scenarioFile) {
    return of(verb, system, List.of("--scenario", scenarioFile.toString()));
  }

  /** Runs the program with some flags. */
  public static String of(String verb, SystemUnderTest system, List<String> flags) {
    List<String> words = new ArrayList<>(List.of(verb));
    words.addAll(system.words());
    words.addAll(flags);
    return of(words, system.args());
  }

  /** Lets the program climb the ladder of {@code learn} again, with some flags. */
  public static String ofClimb(SystemUnderTest system, List<String> flags) {
    List<String> words = withProgram("learn", system, flags);
    words.add("--once");
    return of(words, system.args());
  }

  /** Plays against the program, with some flags. */
  public static String ofGame(SystemUnderTest system, List<String> flags) {
    return of(withProgram("play", system, flags), system.args());
  }

  /** Returns the words of a command that takes a directory without {@code --program}. */
  private static List<String> withProgram(String verb, SystemUnderTest system, List<String> flags) {
    List<String> words = new ArrayList<>(List.of(verb));
    if (system.origin() instanceof SystemUnderTest.FromSource program) {
      words.add(program.word().orElse(word(program.directory())));
    } else {
      words.addAll(system.words());
    }
    words.addAll(flags);
    return words;
  }

  /** Runs the steps of {@code learn} as processes, for the Java program that a word names. */
  public static String ofRealClimb(String program, List<String> flags, List<String> args) {
    List<String> words = new ArrayList<>(List.of("learn", program, "--real"));
    words.addAll(flags);
    return of(words, args);
  }

  /**
   * A command of the workbook.
   *
   * @param args the arguments of the program
   */
  public static String of(List<String> words, List<String> args) {
    List<String> all = new ArrayList<>(List.of(LAUNCHER));
    all.addAll(words);
    if (!args.isEmpty()) {
      all.add("--");
      all.addAll(args);
    }
    return all.stream().map(RepeatCommand::quoted).collect(Collectors.joining(" "));
  }

  /**
   * The flags that describe a scenario, and their values. A scenario for which there are no such
   * flags is written out, as in a scenario file.
   */
  public static List<String> flags(Scenario scenario) {
    List<Setting<?>> repeated =
        Settings.ALL.stream().filter(setting -> !setting.repeated(scenario).isEmpty()).toList();
    return scenario.schedule().isEmpty()
            && repeated.stream().allMatch(setting -> setting.hasExactWord(scenario))
        ? repeated.stream().flatMap(setting -> setting.repeated(scenario).stream()).toList()
        : List.of("--scenario", ScenarioFile.inOneLine(scenario));
  }

  /** The word that names a program's path, and is taken for neither a part nor a flag. */
  public static String word(Path path) {
    String word = path.toString();
    return Challenge.of(word).isPresent() || word.startsWith("-") ? "./" + word : word;
  }

  /** A word, quoted for a shell if necessary. Control characters are written as escapes. */
  public static String quoted(String word) {
    if (!Printable.of(word).equals(word)) {
      return word.codePoints()
          .mapToObj(Character::toString)
          .map(it ->
              it.matches("[^'\\\\]") && Printable.of(it).equals(it)
                  ? it
                  : BYTES.formatHex(it.getBytes(UTF_8)))
          .collect(Collectors.joining("", "$'", "'"));
    }
    return word.matches("[A-Za-z0-9_./:=+,-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
