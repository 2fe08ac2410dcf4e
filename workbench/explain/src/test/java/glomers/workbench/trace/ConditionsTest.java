package glomers.workbench.trace;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.Compilation;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.ProgramCompiler;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A trace shows the condition that kept a node from sending a value, in any syntax. */
class ConditionsTest {
  /** A compact source file, whose blank decides whether {@code send} is called. */
  private static final String PROGRAM =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body;
      import glomers.common.protocol.Body.*;

      enum State { IDLE, BUSY } sealed interface Mode {} enum Plain implements Mode { ON, OFF }
      record Gossip(long value) implements Body {}
      static final boolean FOREVER = true;
      final Set<Long> values = new HashSet<>();
      State state = State.BUSY;
      Node node;

      class Program implements NodeProgram {
        public String name() { return "mine"; }
        public void start(Node started, List<String> args) {
          node = started;
          node.on(Topology.class, it -> node.reply(it, new TopologyOk()));
          node.on(Read.class, it -> node.reply(it, new ReadOk(List.copyOf(values))));
          node.on(Gossip.class, it -> values.add(it.body().value()));
          node.on(Broadcast.class, it -> {
            values.add(it.body().message());
            node.reply(it, new BroadcastOk());
            decide(it.body(), it.body().message(), new CompletionException(new IOException()));
          });
        }
      }

      boolean send() {
        values.forEach(value -> node.send("n1", new Gossip(value)));
        return true;
      }

      void decide(Body body, long value, Throwable error) {
        %s
      }

      void main() {}
      """;

  @TempDir private Path directory;

  @Test
  void a_guard_is_shown_and_marked_like_an_if() throws Exception {
    String guard =
        "switch (body) {\n case Broadcast b when b.message() > 7 -> send();\n default -> {}\n }";
    assertThat(trace(guard))
        .containsSubsequence("values: [] -> [7]", "> 34  false: b.message() > 7 (7 vs 7)");
  }

  @Test
  void a_case_that_returns_does_not_hide_that_the_value_is_not_stored() throws Exception {
    String handler =
        "node.reply(it, new BroadcastOk());\nswitch (state) { case BUSY -> { return; } }";
    String source = PROGRAM.formatted("").replace("values.add(it.body().message());", handler);
    assertThat(traceOf(source))
        .containsSubsequence("switch (state) takes case BUSY", "returns without storing value 7");
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiterString = " @ ",
      quoteCharacter = '`',
      textBlock =
          """
          if (body instanceof Broadcast b && b.message() > 7) send();                      @ > 33  false: b.message() > 7 (7 vs 7)
          if (body instanceof Broadcast(long v) && v > 7) send();                          @ > 33  false: v > 7 (7 vs 7)
          if (body instanceof Gossip) send();                                              @ false: body instanceof Gossip (the object's type is Broadcast)
          if (body instanceof Gossip(long v)) send();                                      @ false: body instanceof Gossip(long v) (the object's type is Broadcast)
          if (!(body instanceof Broadcast(var v))) send();                                 @ > 33  false: !(body instanceof Broadcast(var v))
          if (error.getCause() instanceof TimeoutException) send();                        @ false: error.getCause() instanceof TimeoutException (the object's type is IOException)
          switch (error.getCause()) { case TimeoutException _ -> send(); case null, default -> {} } @ switch (error.getCause()) takes case null, default (the object's type is IOException)
          if (state == State.IDLE) send();                                                 @ > 33  false: state == State.IDLE (BUSY vs IDLE)
          switch (state) { case IDLE -> send(); }                                          @ switch (state) takes no case (the value is BUSY)
          switch (state) { case IDLE: send(); }                                            @ switch (state) takes no case (the value is BUSY)
          switch ((int) value) { case 6: send(); break; case 7: case 8: break; }           @ switch ((int) value) takes case 7
          boolean _ = switch (state) { case IDLE -> send(); case BUSY -> false; };         @ switch (state) takes case BUSY
          boolean _ = value > 7 ? send() : false;                                          @ > 33  false: value > 7 (7 vs 7)
          values.stream().filter(it -> !values.contains(it)).forEach(_ -> send());         @ > 33  false: !values.contains(it)
          Long a = 1000L, b = 1000L; if (a == b) send();                                   @ > 33  false: a == b (1000 vs 1000)
          """)
  void the_deciding_condition_is_shown(String code, String row) throws Exception {
    assertThat(trace(code)).contains(row);
  }

  @Test
  void marking_keeps_what_compiles_only_because_of_constants_patterns_and_assignments()
      throws Exception {
    String code =
        """
        final boolean isSmall = 1 < 2;
        int assigned;
        while (FOREVER && isSmall) { assigned = 1; break; }
        if (!(body instanceof Broadcast(long v)) || (assigned += 1) > v) return;
        long late;
        if (value > 0 ? (late = v) > 0 : false) node.log("" + late);
        char letter = 'a';
        switch (letter) { case 'a', 'b': default: }
        switch (Character.valueOf(letter)) { case 'a' -> throw new AssertionError(); default -> {} }
        switch (state) { case null -> {} case IDLE, BUSY -> {} }
        int size = switch (body) { case Gossip(long x) when x > 0 && v > 0: yield 1; default: yield 2; };
        for (var all = values.iterator(); all.hasNext(); ) all.next();
        final int limit = (int) 9L > 5 ? 5 : (1 > 0 ? 1 : 2) > 0 ? 3 : 4;
        switch (size) { case limit -> {} }
        Mode mode = Plain.ON;
        int chosen;
        switch (mode) { case Plain.ON -> chosen = 1; case Plain.OFF -> chosen = 2; }
        size += chosen;
        do size--; while (size > 0 == FOREVER);
        """;
    Compilation marked =
        ProgramCompiler.compileMarked(load(PROGRAM.formatted(code)).compiled(), Flow.class);
    assertThat(marked).isInstanceOf(Compilation.Compiled.class);
  }

  private String trace(String code) throws Exception {
    return traceOf(PROGRAM.formatted(code));
  }

  private String traceOf(String source) throws Exception {
    String scenario =
        "{'node-count': 2, 'operations': [{'at': '0 s', 'node': 'n0', 'broadcast': 7}]}";
    return Traced.of(load(source), "", Traced.scenario(scenario)).text();
  }

  private LoadedProgram load(String source) throws Exception {
    Files.writeString(directory.resolve("Mine.java"), source);
    return ProgramCompiler.load(JavaProject.of(directory), "mine");
  }
}
