package glomers.workbench.guard;

import glomers.common.node.Environment;
import glomers.common.node.LogEntry;
import glomers.common.protocol.Message;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** An environment whose {@linkplain ProgramGuard guard} checks each use by the program. */
public record GuardedEnvironment(Environment environment, ProgramGuard guard)
    implements Environment {
  @Override
  public void send(Message message) {
    guard.checkUse();
    guard.countSend();
    write(() -> environment.send(message));
  }

  @Override
  public Timer runLater(Duration delay, Runnable task) {
    guard.checkUse();
    return environment.runLater(delay, task);
  }

  @Override
  public long nanoTime() {
    guard.checkUse();
    return environment.nanoTime();
  }

  @Override
  public RandomGenerator random() {
    guard.checkUse();
    return environment.random();
  }

  @Override
  public String stored() {
    guard.checkUse();
    return environment.stored();
  }

  @Override
  public void store(String line) {
    guard.checkUse();
    environment.store(line);
  }

  @Override
  public void sync() {
    guard.checkUse();
    environment.sync();
  }

  @Override
  public long lastRpc() {
    return environment.lastRpc();
  }

  @Override
  public void log(String text) {
    guard.checkUse();
    write(() -> environment.log(text));
  }

  @Override
  public void report(LogEntry entry) {
    guard.checkUse();
    write(() -> environment.report(entry));
  }

  @Override
  public void debug(LogEntry entry) {
    guard.checkUse();
    environment.debug(entry);
  }

  /** Runs code that writes to the run's files, whose failure must end the run. */
  private void write(Runnable code) {
    try {
      code.run();
    } catch (UncheckedIOException e) {
      throw guard.unwritable(e);
    }
  }
}
