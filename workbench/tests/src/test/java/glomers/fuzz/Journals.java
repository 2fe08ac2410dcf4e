package glomers.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.MalformedMessageException;
import glomers.workbench.journal.Journal;
import glomers.workbench.journal.JournalWriter;
import glomers.workbench.journal.MessageColumns;
import glomers.workbench.journal.Transmission;
import glomers.workbench.message.Packet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The journal of a run, whose messages any program may have written. */
final class Journals {
  private static final Set<String> NODES = Set.of("n0", "n1");
  private static final int MAX_MESSAGES = 4;
  private static final long BEGIN = 5; // of the operations

  private final Path file = Files.createTempFile("messages", ".jsonl");

  Journals() throws IOException {
    file.toFile().deleteOnExit();
  }

  /** Each message between nodes that the workbench accepts is read as it was written. */
  boolean areReadAsWritten(Generator generator) throws Exception {
    List<Transmission> written = new ArrayList<>();
    boolean allAccepted = true;
    Files.deleteIfExists(file); // some file systems are slow to write a file again
    try (JournalWriter writer = new JournalWriter(file)) {
      int count = 1 + generator.below(MAX_MESSAGES);
      int early = generator.below(count + 1); // how many messages precede the operations
      for (int id = 0; id < count; id++) {
        if (id == early) {
          writer.begin(BEGIN);
        }
        Optional<Packet> packet = packet(generator);
        allAccepted &= packet.isPresent();
        if (packet.isPresent()) {
          Optional<String> lostBy = generator.once(2) ? Optional.of("loss 1") : Optional.empty();
          writer.add(new Journal.Entry(id, packet.get(), id, id + 1, lostBy));
          if (isBetweenNodes(packet.get())) {
            long begin = early < count ? BEGIN : 0;
            written.add(
                new Transmission(
                    id,
                    packet.get().src(),
                    packet.get().dest(),
                    packet.get().type(),
                    id - begin,
                    id + 1 - begin,
                    lostBy));
          }
        }
      }
    }
    List<Transmission> read = new ArrayList<>();
    MessageColumns messages =
        new MessageColumns(file, NODES, Long.MAX_VALUE, (node, value, time) -> {}, 100);
    while (messages.next()) {
      read.add(messages.message());
    }
    assertThat(read).isEqualTo(written);
    return allAccepted;
  }

  private static Optional<Packet> packet(Generator generator) {
    try {
      return Optional.of(Packet.parse(Messages.line(generator, Messages.VALID)));
    } catch (MalformedMessageException e) {
      return Optional.empty();
    }
  }

  private static boolean isBetweenNodes(Packet packet) {
    return NODES.contains(packet.src())
        && NODES.contains(packet.dest())
        && !packet.src().equals(packet.dest());
  }
}
