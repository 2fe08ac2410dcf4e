package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.faulty.FaultyNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A test node replaces a part, and programs in other languages. */
class BenchCommandTest {
  private static final String KEEP = "scripts rely on these keys: restore them";
  private static final String KEYS = "quick setting messages window starts rounds programs";
  private static final String KEYS_OF_A_PROGRAM =
      "name command init-ok-ms together-ready-ms idle-mb filled-mb peak-mb first-per-s next-per-s"
          + " cpu-s-per-million p50-us p99-us read-100-ms read-500-ms read-1000-ms"
          + " first-read-100-ms first-read-500-ms first-read-1000-ms ratio-to-first";

  @TempDir private Path directory;
  private Path home;

  @BeforeEach
  void make_a_workbook() throws IOException {
    home = directory.toRealPath();
    program("part-3b/node", "none");
  }

  @Tag("slow")
  @Test
  void parts_and_programs_are_measured_in_the_order_of_the_words() throws Exception {
    program("first", "none");
    program("last", "none");
    CommandLineRun run =
        bench("--bin", home.resolve("first").toString(), "3b", "--bin=last", "--json", "--quick");
    assertThat(run.err()).isEmpty();
    assertThat(run.status()).isZero();
    JsonNode json = JsonMapper.shared().readTree(run.out());
    assertThat(json.path("programs"))
        .extracting(program -> program.path("name").asString())
        .containsExactly("first", "3b", "last");
    assertThat(json.path("quick").asBoolean()).isTrue();
    assertThat(json.path("programs"))
        .allMatch(program -> program.path("first-per-s").asDouble() > 0);
    assertThat(json.propertyNames()).as(KEEP).contains(KEYS.split(" "));
    assertThat(json.at("/programs/0").propertyNames())
        .as(KEEP)
        .contains(KEYS_OF_A_PROGRAM.split(" "));
  }

  @Tag("slow")
  @Test
  void a_quick_run_says_that_it_was_quick_and_what_it_ran_on() throws Exception {
    CommandLineRun run = bench("3b", "--quick");
    assertThat(run.out())
        .startsWith("start\n")
        .contains(
            "This was a quick run",
            "Ratios are relative to 3b",
            "2,000 broadcasts",
            "up to 100 in flight")
        .contains("Machine: " + Runtime.getRuntime().availableProcessors() + " cores");
    assertThat(run.out().lines()).allMatch(line -> line.length() <= 140);
  }

  @Tag("slow")
  @Test
  void a_program_that_fails_is_named_and_the_status_says_so() throws Exception {
    program("dying", "dies-on-the-third");
    CommandLineRun run = bench("--bin", "dying", "--quick", "--json");
    assertThat(run.err()).startsWith("glomers: dying died before sending broadcast_ok");
    assertThat(run.out()).isEmpty();
    assertThat(run.status()).isEqualTo(1);
  }

  @Tag("slow")
  @Test
  void a_program_has_died_even_if_its_helper_holds_stdout() throws Exception {
    CommandLineRun.script(home.resolve("dying"), "sleep 40 & sleep 1; exit 3\n");
    assertThat(bench("--bin", "dying", "--quick").err()).contains("died before sending init_ok");
  }

  @Tag("slow")
  @Test
  void the_bench_does_not_wait_for_an_orphan_that_holds_stdout() throws Exception {
    String orphan = "for i in $(seq 30); do kill -0 $PPID || exit; sleep 1; done 2>&-; echo late";
    CommandLineRun.script(home.resolve("dying"), "( (" + orphan + ") & ); sleep 1; exit 3\n");
    assertThat(bench("--bin", "dying", "--quick").err()).contains("died before sending");
  }

  private CommandLineRun bench(String... args) throws Exception {
    List<String> words = new ArrayList<>(List.of("bench"));
    words.addAll(List.of(args));
    return CommandLineRun.ofProcess(home, Map.of(), words.toArray(String[]::new));
  }

  private void program(String file, String fault) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    CommandLineRun.script(
        home.resolve(file),
        "exec '%s' -XX:TieredStopAtLevel=1 -XX:-UsePerfData -XX:+UseSerialGC -cp '%s' %s %s\n"
            .formatted(
                java, System.getProperty("java.class.path"), FaultyNode.class.getName(), fault));
  }
}
