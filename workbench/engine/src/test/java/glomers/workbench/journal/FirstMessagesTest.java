package glomers.workbench.journal;

import static glomers.workbench.message.Packets.packet;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FirstMessagesTest {
  private final List<Long> passed = new ArrayList<>();
  private final Journal journal = new FirstMessages(entry -> passed.add(entry.id()), 2);

  @Test
  void only_the_first_messages_between_nodes_are_passed_on() {
    add(1, "c1", "n0");
    add(2, "n0", "n1");
    add(3, "n0", "c1");
    add(4, "n1", "n0");
    add(5, "n0", "n1");
    assertThat(passed).containsExactly(2L, 4L);
  }

  private void add(long id, String src, String dest) {
    journal.add(new Journal.Entry(id, packet(src, dest, "{'type':'x'}"), 0, 0, Optional.empty()));
  }
}
