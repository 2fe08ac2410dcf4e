package glomers.workbench.program;

import glomers.workbench.program.Compilation.Compiled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The source of programs for tests, and their compilation. They import the records of {@code Body}
 * statically, because otherwise javac first looks for a package of that name in every module.
 */
public final class Source {
  private Source() {}

  /** A program for challenge 3a, with code in its handler of broadcasts and members of its own. */
  public static String program(String inBroadcast, String members) {
    return """
    import glomers.common.node.*;
    import static glomers.common.protocol.Body.*;
    import java.util.*;
    import java.util.concurrent.*;

    public final class Mine implements NodeProgram {
      private final List<Long> values = new ArrayList<>();
      private Node node;
      %s
      @Override public String name() { return "mine"; }
      @Override public void start(Node node, List<String> args) {
        this.node = node;
        node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
        node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
        node.on(Broadcast.class, this::broadcast);
      }
      private void broadcast(Request<Broadcast> request) {
        long value = request.body().message();
        values.add(value);
        %s
        node.reply(request, new BroadcastOk());
      }
    }
    """
        .formatted(members, inBroadcast);
  }

  /** A project with one file. */
  public static JavaProject project(Path directory, String text)
      throws IOException, ProgramException {
    Files.writeString(directory.resolve("Mine.java"), text);
    return JavaProject.of(directory);
  }

  static Compilation compile(Path directory, String text) throws IOException, ProgramException {
    return ProgramCompiler.ofThisJdk().compile(project(directory, text));
  }

  public static LoadedProgram load(Path directory, String text)
      throws IOException, ProgramException {
    return LoadedProgram.load(compiled(project(directory, text)));
  }

  /** Compiles a project, and fails the test at its first error. */
  public static Compiled compiled(JavaProject project) throws ProgramException {
    Compilation compilation = ProgramCompiler.ofThisJdk().compile(project);
    if (compilation instanceof Compilation.Failed failed) {
      throw new AssertionError(failed.errors().get(0).text());
    }
    return (Compiled) compilation;
  }
}
