package glomers.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The deprecated paths of the exercises' solutions, in a workbook that has only one solution. */
class ExercisePathsTest {
  private static final String DEPRECATED = "docs/src/test/java/glomers/exercises/";
  private static final String QUEUE = "docs/exercises/src/main/java/glomers/exercises/queue";
  private static final Path SOURCE = Path.of("..", QUEUE, "QueueBroadcast.java");

  @TempDir private Path directory;

  @BeforeEach
  void copy_the_solution() throws Exception {
    copyTo(QUEUE);
  }

  @Tag("slow")
  @Test
  void a_flag_and_a_word_find_the_solution_even_if_a_target_keeps_the_directory() throws Exception {
    String path = DEPRECATED + "queue";
    assertThat(simulate("--program=" + path)).contains("--program " + QUEUE + " ");
    Files.createDirectories(directory.resolve(path).resolve("target"));
    assertThat(simulate("./" + path + "/")).contains("--program " + QUEUE + " ");
    assertThat(simulate(directory.resolve(path).toString())).contains("--program " + QUEUE + " ");
  }

  @Test
  void a_readers_own_program_in_that_directory_stays_where_it_is() throws Exception {
    copyTo(DEPRECATED + "queue");
    assertThat(simulate(DEPRECATED + "queue")).contains("--program " + DEPRECATED + "queue ");
  }

  private void copyTo(String place) throws Exception {
    Files.copy(
        SOURCE, Files.createDirectories(directory.resolve(place)).resolve(SOURCE.getFileName()));
  }

  private String simulate(String program) throws Exception {
    return CommandRun.of(directory, "simulate", program, "--node-count=1", "--no-report").output();
  }
}
