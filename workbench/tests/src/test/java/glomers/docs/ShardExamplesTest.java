package glomers.docs;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.Executables;
import glomers.workbench.cli.SeedRangeText;
import glomers.workbench.scenario.SeedRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In the CI matrix on the page on simulation, each seed runs on exactly one machine. */
class ShardExamplesTest {
  private static final Path PAGE = Path.of("../../docs/reference/simulation.md");
  private static final Pattern FLAGS = Pattern.compile("--seeds (\\S+) --shard (\\S+)");

  @TempDir private Path directory;

  @Test
  void the_machines_of_the_ci_matrix_share_all_seeds() throws Exception {
    String example = example("strategy:");
    Matcher matrix = Pattern.compile("shard: \\[(.*)]").matcher(example);
    assertThat(matrix.find()).isTrue();
    List<String> numbers = List.of(matrix.group(1).split(", "));

    // a shell runs each machine's command, with a launcher that only records its arguments
    Path launcher = directory.resolve("glomers");
    Files.writeString(launcher, "#!/bin/sh\necho \"$*\" >>asked\n");
    Executables.make(launcher);
    for (String number : numbers) {
      run(command(example.replace("${{ matrix.shard }}", number)));
    }
    List<Long> seeds =
        Files.readAllLines(directory.resolve("asked")).stream()
            .flatMapToLong(this::seeds)
            .boxed()
            .toList();
    assertThat(seeds).isEqualTo(LongStream.range(0, 10_000).boxed().toList());
  }

  private void run(String command) throws Exception {
    ProcessBuilder shell = new ProcessBuilder("bash", "-c", command).directory(directory.toFile());
    Process process = shell.redirectErrorStream(true).start();
    assertThat(Shell.text(process.getInputStream().readAllBytes())).isEmpty();
    assertThat(process.waitFor()).isZero();
  }

  private LongStream seeds(String asked) {
    Matcher flags = FLAGS.matcher(asked);
    assertThat(flags.find()).as(asked).isTrue();
    SeedRange shard = SeedRangeText.shard(SeedRangeText.range(flags.group(1)), flags.group(2));
    return LongStream.rangeClosed(shard.first(), shard.last());
  }

  /** The command of an example, whose two lines YAML folds into one. */
  private static String command(String example) {
    Matcher command = Pattern.compile("\\./glomers simulate [^\\n]*\\n[^\\n]*").matcher(example);
    assertThat(command.find()).isTrue();
    return command.group().replaceAll("\\s+", " ");
  }

  private static String example(String mark) throws IOException {
    return Pattern.compile("```yaml\\n(.*?)```", Pattern.DOTALL)
        .matcher(Files.readString(PAGE))
        .results()
        .map(listing -> listing.group(1))
        .filter(listing -> listing.contains(mark))
        .findFirst()
        .orElseThrow();
  }
}
