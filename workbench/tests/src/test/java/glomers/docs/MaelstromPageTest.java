package glomers.docs;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import glomers.workbench.program.RepeatCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands and flags on the page about the real Maelstrom. */
class MaelstromPageTest {
  private static final Path PAGE = PagesTest.HOME.resolve("docs/07-maelstrom.md");
  private static final Pattern COMMAND = Pattern.compile("(?m)^\\./glomers (maelstrom 3.*)$");

  /** Of Maelstrom's {@code test}: Maelstrom's own flags (cb7f072), and those of Jepsen (0.3.7). */
  private static final String FLAGS =
      "--bin -w --workload --availability --consistency-models --key-count --latency"
          + " --latency-dist --log-net-send --log-net-recv --log-stderr --max-txn-length"
          + " --max-writes-per-key --node-count --nemesis --nemesis-interval --rate --topology -h"
          + " --help -n --node --nodes --nodes-file --username --password --no-ssh"
          + " --strict-host-key-checking --ssh-private-key --concurrency --leave-db-running"
          + " --logging-json --test-count --time-limit";

  @TempDir private Path directory;

  @Test
  void every_command_on_it_makes_a_valid_command_of_maelstrom_as_does_the_one_shown()
      throws Exception {
    String page = Files.readString(PAGE);
    List<String> made = new ArrayList<>();
    for (String command : COMMAND.matcher(page).results().map(it -> it.group(1)).toList()) {
      List<String> words = new ArrayList<>(List.of(command.split(" ")));
      words.add(2, "--dry-run");
      CommandRun run = CommandRun.of(directory, words.toArray(String[]::new));
      assertThat(run.status()).as(command).isZero();
      String node = RepeatCommand.quoted(PagesTest.HOME.resolve("part-3c/node").toString());
      made.add(run.output().replace(node, "/home/you/glomers/part-3c/node"));
    }
    assertThat(made).hasSize(5);
    assertThat(page).contains("\n```sh\n" + made.get(2) + "```\n");
  }

  @Test
  void the_readmes_commands_run_each_part_in_its_challenge() throws Exception {
    List<MatchResult> shown =
        Pattern.compile("`maelstrom test (.*--bin )part-(3.)/node( .*)`")
            .matcher(Files.readString(PagesTest.HOME.resolve("README.md")))
            .results()
            .toList();
    assertThat(shown).extracting(command -> command.group(2)).containsExactly("3a", "3b", "3c");
    for (MatchResult command : shown) {
      List<String> words =
          new ArrayList<>(List.of(("maelstrom --dry-run " + command.group(1)).split(" ")));
      words.add(PagesTest.HOME.resolve("part-" + command.group(2) + "/node").toString());
      words.addAll(List.of(command.group(3).strip().split(" ")));
      assertThat(CommandRun.of(directory, words.toArray(String[]::new)))
          .isEqualTo(CommandRun.of(directory, "maelstrom", "--dry-run", command.group(2)));
    }
  }

  @Test
  void every_flag_of_maelstroms_test_is_in_its_table() throws Exception {
    String page = Files.readString(PAGE.resolveSibling("reference/test.md"));
    String table = page.substring(page.indexOf("## The flags"));
    assertThat(FLAGS.split(" ")).allMatch(flag -> table.contains("`" + flag + "`"));
  }
}
