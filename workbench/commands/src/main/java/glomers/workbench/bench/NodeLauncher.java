package glomers.workbench.bench;

import glomers.common.protocol.Body;
import glomers.workbench.cluster.process.ChildProcess;
import glomers.workbench.cluster.process.ProcessGroup;
import glomers.workbench.machine.Daemon;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.NodeArchive;
import glomers.workbench.program.executable.ProgramFile;
import glomers.workbench.text.TemporaryFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Starts the nodes of a bench, and kills them when it is closed. Not thread-safe. */
final class NodeLauncher implements AutoCloseable {
  private final ProcessGroup processes = new ProcessGroup();
  private final int timeoutSeconds;
  private final Path directory;
  private int started;
  private volatile CompletableFuture<?> running = new CompletableFuture<>();

  /**
   * @param timeoutSeconds timeout of a reply, in seconds
   */
  NodeLauncher(int timeoutSeconds) {
    this.timeoutSeconds = timeoutSeconds;
    try {
      directory = TemporaryFiles.add(Files.createTempDirectory("glomers-bench"));
    } catch (IOException e) {
      throw new UncheckedIOException("can't create a temporary directory", e);
    }
  }

  /** Code that starts nodes and measures them. */
  interface Task {
    void run() throws BenchException, InterruptedException;
  }

  /**
   * Runs a task on another thread, and waits until it ends or is abandoned. A read from a pipe
   * can't be interrupted, so the caller's thread must not do it.
   */
  void run(Task task) throws BenchException, InterruptedException {
    CompletableFuture<?> result = new CompletableFuture<>();
    running = result;
    Thread thread =
        Daemon.start(
            "bench",
            () -> {
              try {
                task.run();
                result.complete(null);
              } catch (Throwable e) {
                result.completeExceptionally(e);
              }
            });
    try {
      result.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof BenchException failure) {
        throw failure;
      }
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException bug ? bug : new IllegalStateException(e);
    } finally {
      thread.interrupt();
    }
  }

  /** Makes {@link #run} throw without waiting for its task. May be called from any thread. */
  void abandon(BenchException failure) {
    running.completeExceptionally(failure);
  }

  /** Starts a node, and sends it {@code init}. */
  BenchClient start(SystemUnderTest system, String id, List<String> nodeIds) throws BenchException {
    byte[] init = BenchClient.init(new Body.Init(id, nodeIds));
    List<String> command = NodeArchive.command(system);
    long startNanos = System.nanoTime();
    try {
      Path log = directory.resolve(++started + ".log");
      ChildProcess process =
          processes
              .start(command, log)
              .orElseThrow(
                  () -> new BenchException(system, "can't be started: glomers is exiting."));
      BenchClient client = new BenchClient(this, system, id, process, startNanos);
      client.write(init);
      return client;
    } catch (IOException e) {
      String why = ProgramFile.whyNotStartable(command, e);
      throw new BenchException(system, "can't be started: " + why + ".");
    }
  }

  /** Starts a cluster of one node, and waits until it is ready for requests. */
  BenchClient startAlone(SystemUnderTest system) throws BenchException {
    BenchClient node = start(system, "n0", List.of("n0"));
    try {
      node.awaitInitOk();
      node.rememberDescendants();
      node.rpc(new Body.Topology(Map.of("n0", List.of())), "topology_ok");
      return node;
    } catch (BenchException e) {
      node.close();
      throw e;
    }
  }

  /** Kills a process, and waits for its end. */
  void end(ChildProcess process) throws InterruptedException {
    processes.end(process);
  }

  /** The timeout of a reply, in seconds. */
  int timeoutSeconds() {
    return timeoutSeconds;
  }

  /** A directory for logs; {@link #close} deletes it. */
  Path directory() {
    return directory;
  }

  @Override
  public void close() {
    processes.close();
    TemporaryFiles.delete(directory);
  }
}
