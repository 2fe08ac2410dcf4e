package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.PartNames;
import glomers.workbench.console.StopSignal;
import glomers.workbench.console.UserException;
import glomers.workbench.program.OurProgram;
import glomers.workbench.scenario.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Every error in a command line is reported in one line of plain words. */
class ArgumentErrorsTest {
  private static final String TRANSACTIONS =
      "is for Maelstrom's transactional workloads: broadcast has no keys and no transactions";

  private static final String MACHINES =
      "is for logging in to other machines, but all nodes run on this machine";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          tets 3b                   | there is no command 'tets'. Choose one of {commands}
          help tset                 | there is no command 'tset'. Choose one of {commands}
          serve                     | there is no command 'serve': reports need no server. Open store/latest/report.html, or add --open to a test
          test 3bb                  | there is no program '3bb'. Specify {kinds}: {ours}
          test 3e                   | there is no program '3e'. Specify {kinds}: {ours}. To run our 3c-batch program in challenge 3e, use `3c-batch --challenge 3e`
          test ''                   | there is no program ''. Specify {kinds}: {ours}
          test                      | specify a program to test: {kinds}, such as {parts}
          simulate nope --races     | there is no program 'nope'. Specify a directory with Java source, or one of our programs: {ours}
          test 3b 3c                | unexpected argument: '3c'
          compare 3b 3c-bacth       | there is no program '3c-bacth'. Specify {kinds}: {ours}
          analyze a b               | unexpected argument: 'b'
          test 3b --tme-limit=5     | test has no flag --tme-limit. Arguments for the nodes follow a lone --
          test 3b --time 5          | test has no flag --time, but it has --time-limit. Arguments for the nodes follow a lone --
          simulate 3b --bin x       | simulate has no flag --bin. Commands that accept it: test, compare, learn, bench, maelstrom
          analyze a --frequency 5   | analyze has no flag --frequency
          test 3b --time-limit abc  | invalid value 'abc' for --time-limit: expected a number of seconds, such as 20 or 0.5
          test 3b --time-limit 20d  | invalid value '20d' for --time-limit: expected a number of seconds, such as 20 or 0.5
          test 3b --time-limit NaN  | invalid value 'NaN' for --time-limit: expected a number of seconds, such as 20 or 0.5
          test 3b --time-limit ''   | invalid value '' for --time-limit: expected a number of seconds, such as 20 or 0.5
          test 3b --time-limit      | --time-limit takes a number of seconds, such as 20 or 0.5, but got nothing
          test 3b --rate --seed 1   | --rate takes a number of operations per second, such as 10 or 0.5, but got nothing
          learn 3a --build          | --build takes a command, such as make, but got nothing
          test 3b --rate fast       | invalid value 'fast' for --rate: expected a number of operations per second, such as 10 or 0.5
          test 3b --nemesis-interval x | invalid value 'x' for --nemesis-interval: expected a number of seconds, such as 20 or 0.5
          test 3b --node-count five | invalid value 'five' for --node-count: expected a whole number, such as 5
          test 3b --node-count 2.5  | invalid value '2.5' for --node-count: expected a whole number, such as 5
          test 3b --node-count 99999999999 | --node-count must be from 1 to 1000
          test 3b --latency 1.5     | invalid value '1.5' for --latency: expected a whole number of milliseconds, such as 100
          test 3b --seed 0x1        | invalid value '0x1' for --seed: expected a whole number, such as 5
          test 3b --topology ring   | invalid value 'ring' for --topology: expected one of [line, grid, tree, tree2, tree3, tree4, total]
          test 3b --latency-dist x  | invalid value 'x' for --latency-dist: expected one of [constant, uniform, exponential]
          test 3b --nemesis rain    | invalid value 'rain' for --nemesis: expected 'none' or comma-separated faults ({faults})
          test 3b --nemesis none,loss | invalid value 'none,loss' for --nemesis: expected 'none' or comma-separated faults ({faults})
          test 3b --challenge 4a    | invalid value '4a' for --challenge: expected one of [3a, 3b, 3c, 3d, 3e, crash]
          test 3b --availability x  | invalid value 'x' for --availability: expected 'total' or a fraction such as 0.9
          test --bin ''             | invalid value '' for --bin: expected a file
          test 3b --store ''        | invalid value '' for --store: expected a directory
          simulate --scenario ''    | invalid value '' for --scenario: expected a file
          simulate relay --exhaustive --node-count 3000000000 | --node-count must be from 1 to 3 in a game
          simulate relay --exhaustive --node-count -3000000000 | --node-count must be from 1 to 3 in a game
          simulate relay --exhaustive --values 3000000000 | --values takes a whole number, but 3000000000 is too large
          simulate relay --exhaustive --cuts -99999999999 | --cuts takes a whole number, but -99999999999 is too small
          test 3b --test-count 3000000000 | --test-count takes a whole number, but 3000000000 is too large
          test 3b --seed 99999999999999999999 | --seed takes a whole number, but 99999999999999999999 is too large
          test 3b --concurrency 3000000000n | --concurrency takes a whole number, but 3000000000n is too large
          test 3b --concurrency 0   | --concurrency takes a whole number, but 0 is too small
          simulate relay --seeds 99999999999999999999 | --seeds has a number that is too large: 99999999999999999999
          simulate relay --seeds -9000000000000000000..9000000000000000000 | --seeds must cover at most 1000000000 seeds
          simulate 3c --exhaustive --values x | invalid value 'x' for --values: expected a whole number, such as 5
          analyze                   | analyze takes a history file or its directory, such as store/latest, but got nothing
          analyze ''                | invalid value '' for analyze: expected a history file or its directory, such as store/latest
          analyze store -- x        | arguments after -- are passed to the nodes, but analyze runs no nodes
          test @file                | there is no program '@file'. Specify {kinds}: {ours}
          simulate relay --seeds 0  | --seeds must be at least 1, but is 0
          simulate relay --seeds many | --seeds must look like 1000 or 5..9, but is 'many'
          simulate relay --seeds 9..5 | --seeds must begin with the smaller seed, as in 5..9
          simulate relay --seeds 5 --seed 3 | use --seed or --seeds, not both
          simulate relay --shard 0/2 | --shard needs --seeds
          simulate relay --seeds 5 --shard 2/2 | --shard counts from 0, so the first number in 2/2 must be less than the second
          simulate relay --seeds 5 --shard x | --shard must look like 0/4 (the first of four shards), but is 'x'
          simulate relay --seeds 5 --shard 0/6 | --shard asks for 6 shards, which is more than the number of seeds (5)
          simulate relay --seeds 3 --svg x.svg | --svg needs a single run, so use --seed, not --seeds
          simulate relay --open --no-report | --open can't be used with --no-report: there would be no page to open
          test 3a --test-count 3 --open | --open needs a single run, so it can't be used with --test-count
          test 3a --test-count 0    | --test-count must be from 1 to 10000, but is 0
          test 3a -w echo           | --workload must be 'broadcast', but is 'echo'
          simulate relay --exhaustive --seed 1 | --seed can't be used with --exhaustive, which plays all short games instead of simulating one run
          simulate relay --exhaustive --nemesis loss | --nemesis can't be used with --exhaustive, which plays all short games instead of simulating one run
          simulate relay --values 2 | --values needs --exhaustive
          simulate relay --exhaustive --cuts -1 | --cuts must be at least 0
          simulate relay --exhaustive --max-moves 201 | --max-moves must be from 1 to 200
          simulate relay --nodes=a,a | --nodes can't include 'a' twice
          simulate relay --nodes=c1 | --nodes can't include 'c1': names that start with 'c' are reserved for clients
          simulate relay --nodes=a,lin-kv | --nodes can't include 'lin-kv': that is the name of a Maelstrom service
          simulate relay --nodes=a/b | --nodes has an invalid name, 'a/b'. Use up to 63 letters, digits, '_', '.' or '-', and start with a letter or digit
          simulate relay --nodes-file=nowhere | --nodes-file nowhere can't be read: it does not exist
          test 3a --key-count=3     | --key-count {transactions}
          test 3a --consistency-models serializable | --consistency-models {transactions}
          simulate 3a --max-txn-length 4 | --max-txn-length {transactions}
          compare --max-writes-per-key 4 | --max-writes-per-key {transactions}
          test 3a --username root   | --username {machines}
          test 3a --strict-host-key-checking | --strict-host-key-checking {machines}
          maelstrom 3a --ssh-private-key file | --ssh-private-key {machines}
          test 3a --leave-db-running | --leave-db-running has no effect here: nodes always stop when the workbench exits
          test 3a --logging-json    | --logging-json is for Jepsen's log, which the workbench does not write. For results as JSON, use --json
          simulate 3a --test-count 3 | --test-count is for the test command. To simulate many runs, use --seeds
          simulate relay --log-stderr --seeds 2 | --log-stderr needs a single run, so use --seed, not --seeds
          compare --log-net-send    | --log-net-send is for the test command. To see a stored run's messages, read its messages.jsonl
          learn                     | specify a program to test: {kinds}, such as {parts}
          learn 3a --bin x          | specify the program either as an argument or with --bin FILE, not both
          learn mine --json         | --json needs --once
          learn mine --repeat 2     | --repeat needs --once
          learn mine --once --repeat 0 | --repeat must be 1 or more, but is 0
          learn mine --challenge 3f | there is no challenge '3f': choose one of 3a, 3b, 3c, 3d, 3e, crash
          test --program mine --bin mine | --bin can't be used with --program: both specify the program to test
          maelstrom --program mine --bin mine | --bin can't be used with --program: both specify the program to test
          new 3f x                  | no template for '3f': choose one of 3a, 3b, 3c, 3d, 3e, crash
          bench 3x --quick          | there is no program '3x'. Specify {kinds}: {ours}
          bench --growth 3b         | --growth measures our own solutions, and takes no programs
          bench --growth --bin node | --growth measures our own solutions, and takes no programs
          bench --growth --quick    | our 3b program is not on the class path
          analyze nowhere           | nowhere can't be read: it does not exist
          analyze .                 | . can't be read: it is a directory without a history.jsonl or history.edn
          """)
  void a_wrong_argument_is_named_with_a_suggestion_or_the_reason(String words, String message)
      throws Exception {
    String[] args =
        Arrays.stream(words.split(" +"))
            .map(word -> word.equals("''") ? "" : word)
            .toArray(String[]::new);
    String text =
        message
            .replace(
                "{kinds}",
                "a directory with Java source, an executable file, or one of our programs")
            .replace(
                "{commands}",
                "test, simulate, compare, analyze, new, learn, play, bench, maelstrom, manual, help, generate-completion")
            .replace("{parts}", PartNames.ANY)
            .replace("{ours}", String.join(", ", OurProgram.NAMES))
            .replace("{faults}", Fault.Kind.names())
            .replace("{transactions}", TRANSACTIONS)
            .replace("{machines}", MACHINES);
    assertThat(refusal(args))
        .startsWith("glomers: " + text + "\n")
        .hasLineCount(2)
        .containsPattern("\nSee: ./glomers [a-z ]*--help\n");
  }

  @Test
  void an_unknown_flag_mentions_node_arguments_if_the_synopsis_does() throws Exception {
    CommandLine all = Glomers.commandLine(directory, List.of(), new StopSignal());
    assertThat(all.getSubcommands().values())
        .allSatisfy(command ->
            assertThat(command.getCommand() instanceof NodeCommand)
                .as(command.getCommandName())
                .isEqualTo(command.getHelp().synopsis(0).contains("-- node args")));
  }

  @Test
  void without_a_word_the_commands_are_named() throws Exception {
    assertThat(refusal())
        .startsWith(
            "glomers: choose a command: test, simulate, compare, analyze, new, learn, play, bench,"
                + " maelstrom");
  }

  @Test
  void the_values_of_every_argument_are_described() {
    CommandLine all = Glomers.commandLine(Path.of(""), List.of(), new StopSignal());
    List<ArgSpec> args =
        all.getSubcommands().values().stream()
            .flatMap(command -> command.getCommandSpec().args().stream())
            .filter(arg -> arg.arity().max() > 0)
            .filter(arg ->
                !(arg instanceof OptionSpec option && option.hidden())) // hidden flags are refused
            .filter(arg -> !arg.paramLabel().equals("PART"))
            .toList();
    assertThat(args).isNotEmpty();
    assertThat(args).noneMatch(arg -> ArgumentErrors.takes(arg).equals(arg.paramLabel()));
  }

  @Test
  void a_store_that_can_not_be_written_is_named_with_the_reason() throws Exception {
    Files.writeString(directory.resolve("file"), "");
    CommandLineRun run =
        CommandLineRun.of(directory, "simulate", "relay", "--store", "file/store", "--json");
    assertThat(run.err())
        .isEqualTo(
            "glomers: can't save the results in 'file/store': file is a file. To choose another"
                + " directory, use --store DIR if the command supports it.\n");
    assertThat(run.out()).isEmpty();
    assertThat(run.status()).isEqualTo(UserException.INTERNAL_ERROR);
  }

  private String refusal(String... args) throws Exception {
    CommandLineRun run = CommandLineRun.of(directory, args);
    assertThat(run.out()).isEmpty();
    assertThat(run.status()).isEqualTo(UserException.BAD_ARGUMENTS);
    return run.err();
  }
}
