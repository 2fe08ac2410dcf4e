package glomers.workbench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
  void a_file_of_the_user_is_not_replaced_with_a_link() throws IOException {
    Path notes = Files.writeString(root.resolve("latest"), "my notes");
    end("mine");
    assertThat(notes).hasContent("my notes");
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
