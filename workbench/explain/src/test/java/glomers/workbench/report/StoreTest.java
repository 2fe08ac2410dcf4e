package glomers.workbench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreTest {
  @TempDir private Path root;

  @Test
  void the_link_of_the_workload_leads_to_a_program_of_that_name_if_there_is_one()
      throws IOException {
    Path mine = end("mine");
    assertThat(latest("broadcast")).isEqualTo(mine).isEqualTo(latest(""));
    Path broadcast = end("broadcast");
    assertThat(latest("broadcast")).isEqualTo(broadcast);
    mine = end("mine");
    assertThat(latest("")).isEqualTo(mine).isEqualTo(latest("mine"));
    assertThat(latest("broadcast")).isEqualTo(broadcast);
    broadcast = end("broadcast");
    assertThat(latest("broadcast")).isEqualTo(broadcast);
  }

  @Test
  void the_link_of_the_workload_follows_each_run() throws IOException {
    end("mine");
    Path second = end("other");
    assertThat(latest("broadcast")).isEqualTo(second);
  }

  @Test
  void a_file_of_the_user_is_not_replaced_with_a_link() throws IOException {
    Path notes = Files.writeString(root.resolve("latest"), "my notes");
    end("mine");
    assertThat(notes).hasContent("my notes");
  }

  @Test
  void runs_that_start_at_the_same_instant_get_a_directory_each() throws Exception {
    Callable<Path> start = () -> Store.create(root, "mine").directory();

    try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
      assertThat(threads.invokeAll(Collections.nCopies(1000, start)))
          .extracting(Future::resultNow)
          .doesNotHaveDuplicates();
    }
  }

  /** The directory of a test that has ended. */
  private Path end(String name) throws IOException {
    Store store = Store.create(root, name);
    store.makeLatest();
    return store.directory().toRealPath();
  }

  private Path latest(String name) throws IOException {
    return root.resolve(name).resolve("latest").toRealPath();
  }
}
