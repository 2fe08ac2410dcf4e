package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import glomers.workbench.console.StopSignal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** The help of the command line. */
class HelpTest {
  private static final Set<String> WITHOUT_DEFAULT =
      Set.of(
          "--bin --program --build --scenario --node --nodes-file --workload --availability --seeds --shard --svg --skip --update --moves"
              .split(" "));

  @TempDir private Path directory;

  private static String completion;

  /** Uses a process, because picocli needs the locale that the main method sets. */
  @BeforeAll
  static void generate_the_completion(@TempDir Path home) throws Exception {
    completion = CommandLineRun.ofProcess(home, Map.of(), "generate-completion").out();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "test",
        "simulate",
        "compare",
        "analyze",
        "new",
        "learn",
        "play",
        "bench",
        "maelstrom",
        "manual"
      })
  void the_help_of_a_command_has_every_default_and_examples_that_make_sense(String name) {
    CommandLine command = command(name);
    for (OptionSpec option : command.getCommandSpec().options()) {
      if (option.arity().max() > 0 && !option.hidden()) {
        assertThat(String.join(" ", option.description()).contains("(default: "))
            .as("whether " + option.longestName() + " states a default")
            .isEqualTo(!WITHOUT_DEFAULT.contains(option.longestName()));
      }
    }
    List<String> examples =
        command.getUsageMessage().lines().filter(line -> line.contains("./glomers ")).toList();
    assertThat(examples).hasSizeGreaterThanOrEqualTo(2);
    for (String example : examples) {
      String words = example.substring(example.indexOf("./glomers ") + 10).replaceAll(" -- .*", "");
      assertThatCode(() -> all().parseArgs(words.replaceAll("'.*'", "quoted").split(" ")))
          .doesNotThrowAnyException();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"test", "simulate", "maelstrom"})
  void it_says_that_a_part_brings_its_challenges_settings_and_what_these_are(String name) {
    assertThat(command(name).getUsageMessage().replaceAll("\\s+", " "))
        .contains("Our solutions run with their challenge's settings, including the faults")
        .contains("Our programs: 3a one node", " 3c-batch retry in batches ")
        .contains("none 5 nodes, 10 s, rate 5 3a 1 node, 20 s, rate 10 3b 5 nodes, 20 s, rate 10 ")
        .contains("3c 5 nodes, 20 s, rate 10, partition every 10 s or so 3d 25 nodes, 20 s, ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"test", "simulate", "compare", "learn", "maelstrom"})
  void a_short_description_is_followed_by_each_flag_once_under_a_heading(String name) {
    String help = command(name).getUsageMessage();

    assertThat(help.split("\n\n")[1].lines()).hasSizeBetween(1, 6);
    assertThat(flagsIn(help))
        .containsExactlyInAnyOrderElementsOf(
            command(name).getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .map(OptionSpec::longestName)
                .toList());
    assertThat(flagsIn(section(help, "Other flags")))
        .isSubsetOf("--help", "--version", "--leave-db-running");
  }

  @ParameterizedTest
  @CsvSource({
    "Program, --program",
    "Cluster and clients, --challenge --node-count --time-limit --rate",
    "Faults, --nemesis --nemesis-interval --scenario",
    "Searching for failures, --seed --seeds",
    "Exhaustive search, --exhaustive",
    "Output, --open --json"
  })
  void a_section_begins_with_its_most_used_flags(String heading, String flags) {
    assertThat(flagsIn(section(command("simulate").getUsageMessage(), heading)))
        .startsWith(flags.split(" "));
  }

  @Test
  void help_shows_the_help_of_all_or_of_one_command() throws Exception {
    String all = CommandLineRun.of(directory, "help").out();
    assertThat(all).isEqualTo(CommandLineRun.of(directory, "--help").out());
    assertThat(all).contains("  simulate  ", "  ./glomers compare");
    CommandLineRun one = CommandLineRun.of(directory, "help", "test");
    assertThat(one.out()).isEqualTo(command("test").getUsageMessage());
    assertThat(one.status()).isZero();
  }

  @Test
  void the_version_is_that_of_the_build_whichever_command_is_asked_and_from_classes_alone()
      throws Exception {
    String built = System.getProperty("java.version");
    for (CommandLine command : all().getSubcommands().values()) {
      Set<String> options = command.getCommandSpec().optionsMap().keySet();
      if (options.contains("--version")) {
        StringWriter out = new StringWriter();
        command.printVersionHelp(new PrintWriter(out, true));
        assertThat(out.toString()).startsWith("glomers 1.").contains("(Java " + built + ", ");
      }
    }
    CommandLineRun run = CommandLineRun.of(directory, "test", "--version");
    assertThat(run.out()).matches("glomers \\d+\\.\\d+\\S* \\(Java .*\\)\n");
    assertThat(run.status()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "te, test",
    "test --node-c, --node-count",
    "test 3b, 3b 3b-topology 3b-patient",
    "compare 3b crash, crash-disk crash-group",
    "learn 3c-b, 3c-backoff 3c-batch",
    "test --challenge 3, 3a 3b 3c 3d 3e",
    "new c, crash",
    "test --topology to, total",
    "simulate 3b --nemesis p, partition pause"
  })
  void a_shell_completes_commands_parts_flags_and_values(String typed, String completed)
      throws Exception {
    Path script = directory.resolve("completion");
    Files.writeString(script, completion);
    List<String> words = new ArrayList<>(List.of("./glomers"));
    words.addAll(List.of(typed.split(" ")));
    String shell =
        """
        compopt() { :; }
        source '%s'
        complete -p glomers >/dev/null || exit 1
        COMP_WORDS=(%s); COMP_CWORD=%s; _complete_glomers; echo "${COMPREPLY[*]}"
        """
            .formatted(script, String.join(" ", words), words.size() - 1);
    Process bash = new ProcessBuilder("bash", "-c", "exec 2>&1\n" + shell).start();
    assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .isEqualTo(completed + "\n");
  }

  /** zsh expands no alias that the same {@code eval} defines, although {@code type} finds it. */
  @Test
  void the_completion_needs_no_alias() {
    assertThat(completion).contains("bashcompinit").doesNotContainPattern("(?m)^ *(alias|setopt) ");
  }

  private static String section(String help, String heading) {
    assertThat(help).containsOnlyOnce("\n" + heading + ":\n");
    return help.split("\n" + heading + ":\n")[1].split("\n\n")[0];
  }

  private static List<String> flagsIn(String help) {
    return Pattern.compile("(?m)^  (?:-., |    )(--[a-z-]+)")
        .matcher(help)
        .results()
        .map(it -> it.group(1))
        .toList();
  }

  private static CommandLine command(String name) {
    return all().getSubcommands().get(name);
  }

  private static CommandLine all() {
    return Glomers.commandLine(Path.of(""), List.of(), new StopSignal());
  }
}
