package glomers.workbench.journal;

import glomers.workbench.message.Packet;
import java.util.List;

/** A journal that passes everything on to several journals. Confined to the event-loop thread. */
public record Tee(List<Journal> journals) implements Journal {
  public static Tee of(Journal... journals) {
    return new Tee(List.of(journals));
  }

  @Override
  public void add(Entry entry) {
    journals.forEach(journal -> journal.add(entry));
  }

  @Override
  public void begin(long now) {
    journals.forEach(journal -> journal.begin(now));
  }

  @Override
  public void sent(long id, Packet packet, long now) {
    journals.forEach(journal -> journal.sent(id, packet, now));
  }

  @Override
  public void logged(String node, long time, String line) {
    journals.forEach(journal -> journal.logged(node, time, line));
  }

  @Override
  public void underWay(long id, Packet packet, long sent) {
    journals.forEach(journal -> journal.underWay(id, packet, sent));
  }
}
