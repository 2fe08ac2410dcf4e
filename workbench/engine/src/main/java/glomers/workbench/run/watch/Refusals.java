package glomers.workbench.run.watch;

import glomers.common.protocol.Body;
import glomers.common.protocol.ErrorCode;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingListener;
import glomers.workbench.finding.Located;
import glomers.workbench.history.Operation;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.text.Printable;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Detects error replies that a correct program never sends to a client, because they mean that a
 * handler is missing or has failed. Confined to the event-loop thread.
 */
public final class Refusals implements Watcher {
  private static final int MAX_QUOTED_CHARS = 500;

  /** The errors that indicate a missing or failed handler, as they are named in histories. */
  public static final Set<String> FATAL = Set.of("crash", "not-supported", "malformed-request");

  /** The delay before an error reply is reported, so that the client can record the reply first. */
  private static final long DELIVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final EventLoop loop;
  private final FindingListener listener;
  private final Map<String, String> lastRequestTypeByClient = new LinkedHashMap<>();

  public Refusals(EventLoop loop, FindingListener listener) {
    this.loop = loop;
    this.listener = listener;
  }

  /** Describes an error reply for the user. */
  public static Finding finding(String node, String operation, Object name, Object text) {
    String start = "%s answered a %s with the error \"%s\": ".formatted(node, operation, name);
    Located quote = Located.quoting(Printable.text(String.valueOf(text), MAX_QUOTED_CHARS));
    return new Finding(FindingKind.REFUSED, Optional.of(node), Located.of(start, quote));
  }

  @Override
  public void delivering(Packet packet, long now) {
    if (NodeNames.isClient(packet.src())) {
      lastRequestTypeByClient.put(packet.src(), packet.type());
    }
  }

  @Override
  public void sent(String node, Packet packet) {
    if (packet.isReply() && packet.body() instanceof Body.Error error) {
      String operation = lastRequestTypeByClient.getOrDefault(packet.dest(), "");
      Optional<String> name =
          ErrorCode.of(error.code()).map(Refusals::name).filter(FATAL::contains);
      if (name.isPresent() && Set.of(Operation.BROADCAST, Operation.READ).contains(operation)) {
        Finding refusal = finding(node, operation, name.get(), error.text());
        loop.after(DELIVERY_NANOS, () -> listener.add(refusal));
      }
    }
  }

  private static String name(ErrorCode code) {
    return code.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
