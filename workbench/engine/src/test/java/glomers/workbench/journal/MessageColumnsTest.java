package glomers.workbench.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageColumnsTest {
  private static final Set<String> NODES = Set.of("n0", "n1");

  @TempDir Path directory;

  /** Messages 0 to 9, of which message 3 is from a client. */
  private Path journal() throws IOException {
    StringBuilder lines = new StringBuilder();
    for (int id = 0; id < 10; id++) {
      lines.append(
          "{\"id\":%s,\"src\":\"%s\",\"dest\":\"n1\",\"sent\":5%s,\"body\":{\"type\":\"é\",\"messages\":[%s,7]}}\n"
              .formatted(id, id == 3 ? "c0" : "n0", id == 4 ? "" : ",\"received\":6", id));
    }
    return Files.writeString(directory.resolve("messages.jsonl"), lines);
  }

  private static List<String> pass(MessageColumns messages) throws IOException {
    List<String> all = new ArrayList<>();
    messages.rewind();
    try (MessageColumns.Bodies bodies = messages.bodies()) {
      while (messages.next()) {
        String fate = messages.message().isDelivered() ? " arrived " : " did not arrive ";
        all.add(messages.message().id() + fate + bodies.read() + messages.values()[0]);
      }
    }
    return all;
  }

  @Test
  void a_journal_that_does_not_fit_into_memory_has_the_same_messages_in_each_pass()
      throws Exception {
    Path journal = journal();
    MessageColumns whole =
        new MessageColumns(journal, NODES, Long.MAX_VALUE, (node, value, time) -> {}, 10_000);
    List<String> all = pass(whole);
    assertThat(all)
        .hasSize(9)
        .startsWith("0 arrived {\"type\":\"é\",\"messages\":[0,7]}0")
        .contains("4 did not arrive {\"type\":\"é\",\"messages\":[4,7]}4");
    for (int room = 1; room < 100; room += 10) {
      MessageColumns parts =
          new MessageColumns(journal, NODES, Long.MAX_VALUE, (node, value, time) -> {}, room);
      assertThat(pass(parts)).isEqualTo(all);
      parts.rewind();
      parts.next();
      assertThat(pass(parts)).as("after a pass that was given up").isEqualTo(all);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10_000})
  void a_journal_is_parsed_once_whether_or_not_it_fits_into_memory(int room) throws Exception {
    Path journal = journal();
    MessageColumns messages =
        new MessageColumns(journal, NODES, Long.MAX_VALUE, (node, value, time) -> {}, room);
    Files.delete(journal);
    for (int pass = 0; pass < 2; pass++) {
      messages.rewind();
      int carriers = 0;
      while (messages.next()) {
        carriers += messages.carries(8) ? 1 : 0;
      }
      assertThat(carriers).isEqualTo(1);
    }
  }

  @Test
  void at_most_the_wanted_number_of_messages_is_read_and_the_limit_is_named() throws Exception {
    for (int room : List.of(1, 100)) {
      MessageColumns messages =
          new MessageColumns(journal(), NODES, 4, (node, value, time) -> {}, room);
      assertThat(pass(messages)).hasSize(4);
      assertThat(messages.limit()).hasValue(4);
    }
    MessageColumns messages =
        new MessageColumns(journal(), NODES, 10, (node, value, time) -> {}, 10_000);
    assertThat(pass(messages)).hasSize(9);
    assertThat(messages.limit()).isEmpty();
  }
}
