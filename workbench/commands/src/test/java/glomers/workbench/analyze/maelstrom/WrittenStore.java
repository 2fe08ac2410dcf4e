package glomers.workbench.analyze.maelstrom;

import static java.util.stream.Collectors.joining;

import glomers.workbench.history.Operation;
import glomers.workbench.journal.Journal;
import glomers.workbench.message.Packet;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Link;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.fressian.FressianWriter;
import tools.jackson.databind.json.JsonMapper;

/** Writes a simulation as Maelstrom would store it, with the journal on another clock. */
final class WrittenStore implements Journal {
  private static final long ORIGIN = 123_456_789_000L;
  private static final JsonMapper JSON = new JsonMapper();

  private final List<ByteArrayOutputStream> files = new ArrayList<>();
  private final List<FressianWriter> writers = new ArrayList<>();
  private long events;

  WrittenStore() {
    for (int i = 0; i < 3; i++) {
      files.add(new ByteArrayOutputStream());
      writers.add(new FressianWriter(files.get(i)));
    }
  }

  @Override
  public void sent(long id, Packet packet, long now) {
    event("send", id, packet, now);
  }

  @Override
  public void add(Entry entry) {
    if (entry.lostBy().isEmpty()) {
      event("recv", entry.id(), entry.packet(), entry.arrived());
    }
  }

  private void event(String type, long id, Packet packet, long time) {
    FressianWriter out = writers.get((int) (id % writers.size()));
    try {
      out.writeTag("ev", 4).writeInt(events++).writeInt(ORIGIN + time);
      out.writeTag("key", 2).writeNull().writeString(type);
      out.writeTag("msg", 4).writeInt(id).writeString(packet.src()).writeString(packet.dest());
      out.writeObject(JSON.readValue(packet.json(), Map.class));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Writes the files.
   *
   * @param withCuts whether the history shows the partitions
   * @return the history
   */
  Path write(Path directory, Outcome outcome, boolean withCuts) throws IOException {
    Path journal = Files.createDirectories(directory.resolve("net-journal"));
    for (int i = 0; i < files.size(); i++) {
      Files.write(journal.resolve(i + ".fressian"), files.get(i).toByteArray());
    }
    List<String> lines = new ArrayList<>();
    Iterator<InjectedFault> faults = outcome.injectedFaults().iterator();
    int invoked = 0;
    for (Operation it : outcome.history()) {
      String line = "{:time %s, :type :%s, :f :%s, ".formatted(it.time(), it.type(), it.function());
      if (it.byClient()) {
        invoked += it.type() == Operation.Type.INVOKE ? 1 : 0;
        boolean isFinal = invoked > outcome.schedule().invocations().size();
        Object value = it.isOkRead() ? it.reading().values() : it.value().orElse("nil");
        String error = it.error().isPresent() ? ", :error :net-timeout" : "";
        lines.add(
            line
                + ":process "
                + it.process()
                + ", :value "
                + value
                + ", :final? "
                + isFinal
                + error
                + "}");
      } else if (withCuts) {
        values(it, faults)
            .forEach(value -> lines.add(line + ":process :nemesis, :value " + value + "}"));
      }
    }
    return Files.write(directory.resolve("history.edn"), lines);
  }

  private static List<String> values(Operation line, Iterator<InjectedFault> faults) {
    if (line.function().startsWith("stop")) {
      return List.of("nil", ":network-healed");
    }
    InjectedFault fault = faults.next();
    String drops =
        fault.fault().links().stream()
            .map(Link::to)
            .distinct()
            .map(node -> "\"" + node + "\" #{" + senders(fault, node) + "}")
            .collect(joining(", "));
    return List.of(":" + fault.detail().replaceFirst(":.*", ""), "[:isolated {" + drops + "}]");
  }

  private static String senders(InjectedFault fault, String node) {
    return fault.fault().links().stream()
        .filter(link -> link.to().equals(node))
        .map(link -> "\"" + link.from() + "\"")
        .collect(joining(" "));
  }
}
