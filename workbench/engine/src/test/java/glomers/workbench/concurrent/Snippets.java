package glomers.workbench.concurrent;

import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.Source;
import java.nio.file.Path;

/** Makes a program for one node from a few statements. */
public final class Snippets {
  private Snippets() {}

  /**
   * Returns a program that runs statements on line 8, in a thread that its first topology message
   * starts. They can call {@code say}, which logs the virtual time in milliseconds and a text.
   */
  public static LoadedProgram inThread(Path directory, String statements, String members)
      throws Exception {
    return load(directory, "go(this::run)", statements, members);
  }

  /** Like {@link #inThread}, but each broadcast's handler runs the statements before it replies. */
  public static LoadedProgram inHandler(Path directory, String statements, String members)
      throws Exception {
    return load(directory, "", statements, members);
  }

  /** Returns a loader of the program's classes as the compiler has written them. */
  public static ClassLoader unchanged(Compiled compiled) {
    return new ClassLoader(Snippets.class.getClassLoader()) {
      @Override
      protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] bytes = compiled.classes().get(name);
        return bytes == null ? super.findClass(name) : defineClass(name, bytes, 0, bytes.length);
      }
    };
  }

  private static LoadedProgram load(Path directory, String atTopology, String code, String members)
      throws Exception {
    String oneLine = code.replace('\n', ' ');
    String inBroadcast = atTopology.isEmpty() ? "run();" : "";
    String source =
        """
        import module java.base; import glomers.common.node.*; import glomers.common.protocol.Body.*;
        import static java.util.concurrent.TimeUnit.*;
        public class Mine implements NodeProgram {
          final Set<Long> values = ConcurrentHashMap.newKeySet();
          Node node;
          %s
          void run() throws Exception {
            %s
          }
          interface Code { void run() throws Exception; }
          static Runnable safe(Code code) { return () -> { try { code.run(); } catch (RuntimeException e) { throw e; } catch (Exception e) { throw new IllegalStateException(e); } }; }
          static Thread go(Code code) { return Thread.startVirtualThread(safe(code)); }
          void say(Object text) { node.log(node.nanoTime() / 1_000_000 + " " + text); }
          public String name() { return "mine"; }
          public void start(Node node, List<String> args) {
            this.node = node;
            node.on(Topology.class, r -> { node.reply(r, new TopologyOk()); %s; });
            node.on(Read.class, r -> node.reply(r, new ReadOk(List.copyOf(values))));
            node.on(Broadcast.class, r -> { values.add(r.body().message()); %s node.reply(r, new BroadcastOk()); });
          }
        }
        """
            .formatted(members, oneLine, atTopology, inBroadcast);
    return Source.load(directory, source);
  }
}
