package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PictureFlagsTest {
  @TempDir private Path directory;

  @Test
  void each_simulation_has_a_picture_in_its_store_and_the_flag_copies_it() throws Exception {
    Path file = directory.resolve("pictures/own.svg");
    CommandLineRun run = simulate("--seed", "1", "--svg", file.toString(), "--svg-value", "2");
    assertThat(run.status()).as(run.out() + run.err()).isZero();
    Path stored = directory.resolve("store/latest/messages.svg");
    assertThat(stored).hasSameTextualContentAs(file);
    assertThat(Files.readString(file)).contains("How value 2 spread");
  }

  @Test
  void a_picture_is_copied_through_a_link() throws Exception {
    Path file = Files.writeString(directory.resolve("in-my-book.svg"), "old");
    Path link = Files.createSymbolicLink(directory.resolve("link.svg"), file);
    simulate("--seed", "1", "--svg", link.toString());
    assertThat(link).isSymbolicLink();
    assertThat(file).content().contains("How value");
  }

  @Tag("slow")
  @Test
  void pictures_and_results_have_the_same_digits_in_every_locale() throws Exception {
    simulate("--seed", "1", "--svg", directory.resolve("own.svg").toString());
    List<String> arabic = List.of("-Duser.language=ar", "-Duser.country=EG");
    String[] arguments = arguments("--seed", "1", "--svg", "arabic.svg");
    CommandLineRun run = CommandLineRun.ofProcess(directory, Map.of(), arabic, arguments);
    assertThat(run.out()).contains("All 5 values").doesNotContainPattern("[٠-٩]");
    assertThat(directory.resolve("arabic.svg"))
        .hasSameBinaryContentAs(directory.resolve("own.svg"));
  }

  @Test
  void a_value_that_no_client_broadcast_is_refused() throws Exception {
    CommandLineRun run = simulate("--seed", "1", "--svg-value", "9999");
    assertThat(run.status()).isEqualTo(254);
    assertThat(run.err())
        .contains("--svg-value 9999 has nothing to draw: no client broadcast that value");
  }

  private CommandLineRun simulate(String... more) throws Exception {
    return CommandLineRun.of(directory, arguments(more));
  }

  private String[] arguments(String... more) {
    List<String> arguments =
        new ArrayList<>(List.of("simulate", "relay", "--node-count", "3", "--time-limit", "2"));
    arguments.addAll(List.of("--rate", "5"));
    arguments.addAll(List.of("--store", directory.resolve("store").toString()));
    arguments.addAll(List.of(more));
    return arguments.toArray(String[]::new);
  }
}
