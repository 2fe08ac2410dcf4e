package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.correct.Scripts;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * A workbench with a small heap reaches a verdict whatever a node writes. The nodes are shell
 * scripts.
 */
@Tag("slow")
class SmallHeapTest {
  /** Answers requests; $answer is the further content of a read_ok body. */
  private static final String NODE =
      """
      reply() {
        printf '{"src":"n0","dest":"%s","body":{"type":"%s","in_reply_to":%s%s}}\\n' "$src" "$1" "$id" "$2"
      }
      while read -r line; do
        id=${line##*'"msg_id":'}; id=${id%%[!0-9]*}
        src=${line#*'"src":"'}; src=${src%%'"'*}
        case $line in
          *'"type":"init"'*) reply init_ok ;;
          *'"type":"topology"'*) reply topology_ok; after_topology ;;
          *'"type":"broadcast"'*) reply broadcast_ok ;;
          *'"type":"read"'*) answer_read ;;
        esac
      done
      """;

  @TempDir private Path directory;

  @Test
  void values_of_any_size_that_come_and_go_are_named() throws Exception {
    CommandLineRun run =
        test(
            """
            n=0
            answer_read() {
              n=$((n + 1))
              if [ $((n % 2)) = 1 ]; then v=16777215; else v=1; fi
              reply read_ok ",\\"messages\\":[$v]"
            }
            after_topology() { :; }
            """);
    assertThat(run.out())
        .contains(
            "unexpected-value, on n0", " s, n0 showed value 16777215, which nobody had broadcast")
        .contains("forgotten-value");
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  @EnabledOnOs(OS.LINUX) // macOS refuses to run a file that was changed after it was signed
  void a_stuck_node_with_an_interpreter_of_100_mb_is_named() throws Exception {
    Path shell =
        Files.copy(Path.of("/bin/sh"), directory.resolve("sh"), StandardCopyOption.COPY_ATTRIBUTES);
    try (RandomAccessFile file = new RandomAccessFile(shell.toFile(), "rw")) {
      file.setLength(100 << 20);
    }
    Scripts.makeExecutable(shell);
    CommandLineRun run =
        test(
            "after_topology() { exec %s -c 'while read -r line; do :; done'; }%n".formatted(shell));
    assertThat(run.out()).contains("but n0 answered 0 of ", "no-answer, on n0");
  }

  @Test
  void a_death_after_very_much_on_stderr_is_named_with_the_last_of_it() throws Exception {
    CommandLineRun run =
        test(
            """
            answer_read() { :; }
            after_topology() {
              yes 'a line of log that a chatty node writes' | head -c 300000000 >&2
              printf '\\nthe \\033[31mreason\\n' >&2
              exit 3
            }
            """);
    assertThat(run.out())
        .contains("n0 died: exit status 3", "node-died, on n0")
        .contains("\n                  the \\x1b[31mreason\n");
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void an_answer_of_millions_of_numbers_is_named() throws Exception {
    CommandLineRun run =
        test(
            """
            answer_read() {
              printf '{"src":"n0","dest":"%s","body":{"type":"read_ok","in_reply_to":%s,"messages":[1' "$src" "$id"
              yes ,1 | head -n 20000000 | tr -d '\\n'
              printf ']}}\\n'
            }
            after_topology() { :; }
            """);
    assertThat(run.out())
        .contains("line-too-long, on n0")
        .contains("n0's STDOUT is longer than 8 MiB");
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void bytes_that_are_no_text_are_named() throws Exception {
    // The bytes have a seed, because noise that begins with a line break is named in other words.
    byte[] noise = new byte[50_000_000];
    new Random(1).nextBytes(noise);
    Path file = Files.write(directory.resolve("noise"), noise);
    CommandLineRun run =
        test(
            """
            answer_read() { :; }
            after_topology() { cat '%s'; }
            """
                .formatted(file));
    assertThat(run.out())
        .contains("malformed-line, on n0")
        .contains("of n0's STDOUT is not a message");
    assertThat(run.out().chars().filter(c -> c != '\n' && Character.isISOControl(c))).isEmpty();
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void a_line_that_never_ends_is_named() throws Exception {
    CommandLineRun run =
        test(
            """
            answer_read() { :; }
            after_topology() { head -c 200000000 /dev/zero | tr '\\0' x; exit 1; }
            """);
    assertThat(run.out()).contains("line-too-long, on n0").contains("xxx");
    assertThat(run.status()).isEqualTo(1);
  }

  private CommandLineRun test(String functions) throws Exception {
    Path node = CommandLineRun.script(directory.resolve("node"), functions + NODE);
    CommandLineRun run =
        CommandLineRun.ofProcess(
            directory,
            Map.of(),
            List.of("-Xmx64m"),
            "test",
            "--bin",
            node.toString(),
            "--challenge",
            "3a",
            "--time-limit",
            "2",
            "--rate",
            "20",
            "--seed",
            "1");
    assertThat(run.err()).isEmpty();
    return run;
  }
}
