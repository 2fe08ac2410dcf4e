package glomers.workbench.threads.races;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.workbench.instrumentation.RewrittenProgram;
import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.Source;
import glomers.workbench.threads.interleaving.Interleavings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A program for tests: what it does with its state, on a line each. */
public record RacingProgram(String state, String broadcast, String read, String acknowledged) {
  /** Takes a table's empty cells for empty code. */
  public RacingProgram {
    state = Objects.requireNonNullElse(state, "");
    broadcast = Objects.requireNonNullElse(broadcast, "");
    acknowledged = Objects.requireNonNullElse(acknowledged, "");
  }

  private static final String TEXT =
      """
      import glomers.common.node.*;
      import static glomers.common.protocol.Body.*;
      import java.time.Duration;
      import java.util.*;
      import java.util.concurrent.*;
      import java.util.concurrent.atomic.*;
      import java.util.concurrent.locks.*;
      public final class Mine implements NodeProgram {
        %s
        private Node node;
        @Override public String name() { return "mine"; }
        @Override public void start(Node node, List<String> args) {
          this.node = node;
          node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
          node.on(Read.class, request -> node.reply(request, new ReadOk(read())));
          node.on(Broadcast.class, this::broadcast);
        }
        private void broadcast(Request<Broadcast> request) {
          long value = request.body().message();
          String src = request.src();
          %s
          if (!node.peers().contains(src)) {
            node.peers().forEach(peer -> node.rpc(peer, request.body(), BroadcastOk.class,
                Duration.ofSeconds(1)).thenAccept(ok -> acknowledged(value, peer)));
          }
          node.reply(request, new BroadcastOk());
        }
        private List<Long> read() {
          %s
        }
        /** A callback. */
        private void acknowledged(long value, String peer) {
          %s
        }
      }
      """;

  List<Race> races(Path directory) throws IOException, ProgramException {
    return Races.find(rewritten(directory)).races();
  }

  /** The program, compiled in a directory. */
  public RewrittenProgram rewritten(Path directory) throws IOException, ProgramException {
    return RewrittenProgram.of(compiled(directory), List.of());
  }

  /** What the two checks say about the program, with their remarks. The searches run lazily. */
  Stream<String> accusations(Path directory) throws IOException, ProgramException {
    RewrittenProgram program = faithfullyRewritten(directory);
    Races.Report races = Races.find(program);
    return Stream.concat(
        Stream.concat(races.races().stream().map(Race::text), races.problem().stream()),
        Arrays.stream(Sharing.values())
            .map(sharing -> Interleavings.find(program, sharing))
            .flatMap(report ->
                report.found().map(found -> found.failure().text()).or(report::problem).stream()));
  }

  /** The rewritten program, after a check that it sends the same messages as the plain one. */
  RewrittenProgram faithfullyRewritten(Path directory) throws IOException, ProgramException {
    Compiled compiled = compiled(directory);
    RewrittenProgram program = RewrittenProgram.of(compiled, List.of());
    assertThat(SequentialRun.messages(program.nodes(), program.sites()))
        .anyMatch(message -> message.body() instanceof Body.ReadOk)
        .isEqualTo(SequentialRun.messages(LoadedProgram.load(compiled), List.of()));
    return program;
  }

  private Compiled compiled(Path directory) throws IOException, ProgramException {
    return Source.compiled(
        Source.project(directory, TEXT.formatted(state, broadcast, read, acknowledged)));
  }

  /** Compiles and rewrites the class {@code Mine}. */
  public static RewrittenProgram rewritten(Path directory, String text)
      throws IOException, ProgramException {
    return RewrittenProgram.of(Source.compiled(Source.project(directory, text)), List.of());
  }
}
