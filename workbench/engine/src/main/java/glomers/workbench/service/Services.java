package glomers.workbench.service;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingListener;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.RandomStreams;
import java.util.Optional;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Connects the services to the network of a test. Confined to the event-loop thread. */
public final class Services {
  private final Network network;
  private final FindingListener listener;

  private Services(Network network, FindingListener listener) {
    this.network = network;
    this.listener = listener;
  }

  /**
   * Connects a new instance of every service.
   *
   * @param seed determines what old values the stores show; each has a stream of its own
   * @param listener receives the requests that a service does not know
   */
  public static void connect(Network network, long seed, FindingListener listener) {
    Services services = new Services(network, listener);
    for (String name : NodeNames.SERVICES) {
      Service service = create(name, RandomStreams.stream(seed, name));
      network.connect(name, (id, packet) -> services.serve(service, packet));
    }
  }

  private static Service create(String name, RandomGenerator random) {
    return switch (name) {
      case "lin-kv" -> new LinearizableStore();
      case "seq-kv" -> new SequentialStore(random);
      case "lww-kv" -> new LastWriteWinsStore(random);
      case "lin-tso" -> new TimestampOracle();
      default -> throw new IllegalArgumentException(name);
    };
  }

  /** As in Maelstrom, the reply to a request without {@code msg_id} has a null for it. */
  private boolean serve(Service service, Packet request) {
    network.stats().asked(request.src(), request.dest());
    JsonNode body = request.tree();
    Optional<ObjectNode> reply = service.handle(request.src(), body);
    if (reply.isPresent()) {
      JsonNode id = body.path("msg_id");
      reply.get().set("in_reply_to", id.isMissingNode() ? JsonNodeFactory.instance.nullNode() : id);
      network.send(Packet.of(/* src= */ request.dest(), /* dest= */ request.src(), reply.get()));
    } else {
      listener.add(
          request.src(),
          FindingKind.UNKNOWN_REQUEST,
          "%s sent %s an unsupported request, which the service will never answer: %s"
              .formatted(request.src(), request.dest(), request.text()));
    }
    return true;
  }
}
