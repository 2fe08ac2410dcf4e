package glomers.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.common.node.NodeRuntime;
import glomers.common.protocol.Body;
import glomers.common.protocol.ErrorCode;
import glomers.common.protocol.MalformedMessageException;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import glomers.part3a.SingleNodeBroadcast;
import glomers.part3b.MultiNodeBroadcast;
import glomers.part3c.FaultTolerantBroadcast;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A node that gets any messages. */
final class Nodes {
  private static final List<Supplier<NodeProgram>> PROGRAMS =
      List.of(
          SingleNodeBroadcast::new,
          MultiNodeBroadcast::new,
          FaultTolerantBroadcast::new,
          OwnMessages::new);

  private static final List<List<String>> VALID =
      Stream.concat(
              Messages.VALID.stream(),
              Generator.tokens(
                  Messages.message(
                      "c1",
                      "\"type\":\"gossip\",\"msg_id\":6,\"messages\":[9,10],\"mode\":\"PULL\","
                          + "\"last\":true,\"share\":0.5,"
                          + "\"peers\":{\"n1\":{\"size\":2,\"hash\":\"x\"},\"n2\":{\"size\":0}}"))
                  .stream())
          .toList();

  private static final byte[] INIT =
      String.join("", Messages.VALID.get(0)).getBytes(StandardCharsets.UTF_8);

  private static final int MAX_MESSAGES = 5;
  private static final int LONGEST_TEXT = 400;

  /** 3c sends a value again every half second, and each attempt waits for ten seconds. */
  private static final int ATTEMPTS = 21;

  private final MessageCodec codec = new MessageCodec();

  /**
   * Each request with an id gets one reply, with that id. A message that is refused changes
   * nothing, and what waits for replies is bounded.
   */
  boolean answerEachRequestOnce(Generator generator) throws Exception {
    WireEnvironment environment = new WireEnvironment(codec);
    NodeRuntime node = new NodeRuntime(environment);
    generator.oneOf(PROGRAMS).get().start(node.node(), List.of());
    if (!generator.once(8)) {
      node.receive(codec.decode(INIT));
      environment.takeSent();
    }
    boolean allServed = true;
    for (int i = generator.below(MAX_MESSAGES); i >= 0; i--) {
      Optional<Message> message = message(generator);
      if (message.isPresent()) {
        Set<Long> before = values(node, environment);
        node.receive(message.get());
        boolean served = isServed(message.get(), environment.takeSent());
        Set<Long> after = values(node, environment);
        if (!served || message.get().inReplyTo().isPresent()) {
          assertThat(after).isEqualTo(before);
        } else if (node.initialized() && message.get().body() instanceof Body.Broadcast broadcast) {
          before.add(broadcast.message());
          assertThat(after).isEqualTo(before);
        }
        allServed &= served;
      }
    }
    if (generator.once(16)) {
      environment.advance(Duration.ofSeconds(30));
      environment.takeSent();
    }
    assertThat(node.pendingRpcs())
        .isLessThanOrEqualTo(
            ATTEMPTS * values(node, environment).size() * node.node().peers().size());
    assertThat(environment.log())
        .noneMatch(entry -> entry.contains("threw") || entry.contains("failed"));
    return allServed;
  }

  private Optional<Message> message(Generator generator) {
    try {
      return Optional.of(codec.decode(Messages.line(generator, VALID)));
    } catch (MalformedMessageException e) {
      return Optional.empty();
    }
  }

  /** The values that a node shows; none before it has its name. */
  private static Set<Long> values(NodeRuntime node, WireEnvironment environment)
      throws MalformedMessageException {
    node.receive(Message.request("c9", "n0", 1, new Body.Read()));
    Body answer = environment.takeSent().get(0).body();
    return new LinkedHashSet<>(answer instanceof Body.ReadOk shown ? shown.messages() : List.of());
  }

  /** Checks what a node sent after a message. Returns false if it refused a request. */
  private static boolean isServed(Message message, List<Message> sent) {
    List<Message> replies = sent.stream().filter(reply -> reply.inReplyTo().isPresent()).toList();
    if (message.inReplyTo().isPresent() || message.msgId().isEmpty()) {
      assertThat(replies).isEmpty();
    } else {
      assertThat(replies).hasSize(1);
      assertThat(replies.get(0).inReplyTo()).isEqualTo(message.msgId());
      assertThat(replies.get(0).dest()).isEqualTo(message.src());
      if (replies.get(0).body() instanceof Body.Error error) {
        assertThat(error.code()).isNotEqualTo(ErrorCode.CRASH.code());
        assertThat(error.text()).isNotBlank().hasSizeLessThan(LONGEST_TEXT);
        return false;
      }
    }
    return true;
  }
}
