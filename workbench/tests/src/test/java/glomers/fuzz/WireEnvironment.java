package glomers.fuzz;

import glomers.common.node.Environment;
import glomers.common.protocol.MalformedMessageException;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import glomers.common.testing.FakeEnvironment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** A {@link FakeEnvironment} that encodes each message, as a process does. */
final class WireEnvironment implements Environment {
  private final FakeEnvironment environment = new FakeEnvironment();
  private final MessageCodec codec;
  private final List<byte[]> lines = new ArrayList<>();

  WireEnvironment(MessageCodec codec) {
    this.codec = codec;
  }

  /** What was sent since the last call, as its receiver reads it. */
  List<Message> takeSent() throws MalformedMessageException {
    List<Message> sent = new ArrayList<>();
    for (byte[] line : lines) {
      sent.add(codec.decode(line));
    }
    lines.clear();
    return sent;
  }

  void advance(Duration time) {
    environment.advance(time);
  }

  List<String> log() {
    return environment.log();
  }

  @Override
  public void send(Message message) {
    lines.add(codec.encode(message));
  }

  @Override
  public Timer runLater(Duration delay, Runnable task) {
    return environment.runLater(delay, task);
  }

  @Override
  public long nanoTime() {
    return environment.nanoTime();
  }

  @Override
  public RandomGenerator random() {
    return environment.random();
  }

  @Override
  public void log(String text) {
    environment.log(text);
  }
}
