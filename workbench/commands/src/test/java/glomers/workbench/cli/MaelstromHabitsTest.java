package glomers.workbench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Command lines and replies that the real Maelstrom accepts. */
class MaelstromHabitsTest {
  /** Logs its arguments, and shows a list that is nested as deeply as a message allows. */
  private static final String NODE =
      """
      echo "arguments: $*" >&2
      while read -r line; do
        field() { printf '%%s\\n' "$line" | sed "s/.*\\"$1\\":\\"*\\([a-z0-9]*\\).*/\\1/"; }
        more=
        [ "$(field type)" != read ] || more=',"messages":%s'
        echo "{\\"src\\":\\"n0\\",\\"dest\\":\\"$(field src)\\",\\"body\\":{\\"type\\":\\"$(field type)_ok\\",\\"in_reply_to\\":$(field msg_id)$more}}"
      done
      """
          .formatted("[".repeat(998) + "]".repeat(998));

  @TempDir private Path directory;

  @BeforeEach
  void write_a_node() throws Exception {
    CommandLineRun.script(directory.resolve("node.sh"), NODE);
  }

  @Test
  void with_bin_a_word_that_names_no_challenge_goes_to_the_node() throws Exception {
    assertThat(dryRun("--bin node.sh lin-kv 3b --rate 2 fast -- more"))
        .contains("--node-count 5 ")
        .endsWith(" -- lin-kv fast more\n");
  }

  @Test
  void a_flag_of_maelstroms_takes_its_last_value() throws Exception {
    assertThat(
            dryRun("-w echo --bin gone --node-count 3 -w broadcast --bin node.sh --node-count 4"))
        .contains("node.sh", " --node-count 4 ");
  }

  @Tag("slow")
  @Test
  void whatever_a_node_may_send_is_stored_and_read_again() throws Exception {
    CommandLineRun run =
        glomers("test --bin node.sh lin-kv --node-count 1 --time-limit 1 --rate 10 --seed 1");
    assertThat(run.status()).as(run.err()).isEqualTo(1);
    assertThat(directory.resolve("store/latest/report.html")).isNotEmptyFile();
    assertThat(directory.resolve("store/latest/node-logs/n0.log"))
        .content(UTF_8)
        .contains("arguments: lin-kv");
    CommandLineRun again = glomers("analyze store/latest");
    assertThat(again.status()).as(again.err()).isEqualTo(1);
  }

  private String dryRun(String words) throws Exception {
    CommandLineRun run = glomers("maelstrom --dry-run " + words);
    assertThat(run.status()).as(run.err()).isZero();
    return run.out();
  }

  private CommandLineRun glomers(String words) throws Exception {
    return CommandLineRun.of(directory, words.split(" "));
  }
}
