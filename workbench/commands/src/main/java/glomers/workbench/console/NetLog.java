package glomers.workbench.console;

import glomers.workbench.journal.Journal;
import glomers.workbench.message.Packet;
import java.io.PrintStream;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * A journal that prints each message on one line: Maelstrom's {@code --log-net-send} and {@code
 * --log-net-recv}. Times count from the beginning of the operations. Confined to the event-loop
 * thread.
 */
public final class NetLog implements Journal {
  /** The maximum number of bytes of a body that a line shows. */
  private static final int MAX_BODY_BYTES = 10_000;

  private final PrintStream out;
  private final boolean sends;
  private final boolean receipts;
  private OptionalLong begin = OptionalLong.empty(); // of the operations, on the loop's clock

  /**
   * @param sends whether to print messages when they are sent
   * @param receipts whether to print messages when they are delivered
   */
  public NetLog(PrintStream out, boolean sends, boolean receipts) {
    this.out = out;
    this.sends = sends;
    this.receipts = receipts;
  }

  @Override
  public void begin(long now) {
    begin = OptionalLong.of(now);
  }

  @Override
  public void sent(long id, Packet packet, long now) {
    if (sends) {
      print("send", id, packet, now);
    }
  }

  @Override
  public void add(Entry entry) {
    if (receipts && entry.lostBy().isEmpty()) {
      print("recv", entry.id(), entry.packet(), entry.arrived());
    }
  }

  private void print(String what, long id, Packet packet, long now) {
    String when =
        begin.isEmpty()
            ? "(setup)" // the beginning of the operations is not known yet
            : TimeUnit.NANOSECONDS.toMillis(now - begin.getAsLong()) + " ms";
    out.println(what + " " + when + " #" + id + " " + packet.text(MAX_BODY_BYTES));
  }
}
