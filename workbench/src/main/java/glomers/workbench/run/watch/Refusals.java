package glomers.workbench.run.watch;

import glomers.common.protocol.Body;
import glomers.common.protocol.ErrorCode;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingListener;
import glomers.workbench.history.Operation;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.scenario.NodeNames;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Finds errors that no right program answers a client's operation with: it has no handler, or the
 * handler failed. Confined to the event-loop thread.
 */
public final class Refusals implements Watcher {
  /** The errors, by the names that histories have for them. */
  public static final Set<String> FATAL = Set.of("crash", "not-supported", "malformed-request");

  /** Until then, the client has the answer, and the history has the operation. */
  private static final long DELIVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final EventLoop loop;
  private final FindingListener listener;
  private final Map<String, String> operations = new LinkedHashMap<>(); // by client: its last one

  public Refusals(EventLoop loop, FindingListener listener) {
    this.loop = loop;
    this.listener = listener;
  }

  /** A description of an error for people. */
  public static String text(String node, String operation, Object name, Object text) {
    return "%s answered a %s with the error %s: %s".formatted(node, operation, name, text);
  }

  @Override
  public void delivering(Packet packet, long now) {
    if (NodeNames.isClient(packet.src())) {
      operations.put(packet.src(), packet.type());
    }
  }

  @Override
  public void sent(String node, Packet packet) {
    if (packet.isReply() && packet.body() instanceof Body.Error error) {
      String operation = operations.getOrDefault(packet.dest(), "");
      Optional<String> name =
          ErrorCode.of(error.code()).map(Refusals::name).filter(FATAL::contains);
      if (name.isPresent() && Set.of(Operation.BROADCAST, Operation.READ).contains(operation)) {
        String text = text(node, operation, name.get(), error.text());
        loop.after(DELIVERY_NANOS, () -> listener.add(node, FindingKind.REFUSED, text));
      }
    }
  }

  private static String name(ErrorCode code) {
    return code.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
