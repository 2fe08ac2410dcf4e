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
    try {
      environment.send(message);
    } catch (UncheckedIOException e) {
      throw guard.unwritable(e);
    }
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
    try {
      environment.log(text);
    } catch (UncheckedIOException e) {
      throw guard.unwritable(e);
    }
  }

  @Override
  public void report(LogEntry entry) {
    guard.checkUse();
    try {
      environment.report(entry);
    } catch (UncheckedIOException e) {
      throw guard.unwritable(e);
    }
  }

  @Override
  public void debug(LogEntry entry) {
    guard.checkUse();
    environment.debug(entry);
  }
}
