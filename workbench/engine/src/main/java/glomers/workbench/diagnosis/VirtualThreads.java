package glomers.workbench.diagnosis;

import glomers.workbench.machine.ProcessTree;
import glomers.workbench.program.ProgramProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Asks a JVM for the stacks of its virtual threads, which its dump on SIGQUIT omits. */
final class VirtualThreads {
  private static final Path JCMD = ProgramProcess.JAVA.resolveSibling("jcmd");
  private static final long PATIENCE_SECONDS = 5;

  private VirtualThreads() {}

  /** Whether a dump on SIGQUIT shows that the JVM has started a virtual thread. */
  static boolean areUsedIn(List<String> dump) {
    return dump.stream().anyMatch(line -> line.startsWith("\"VirtualThread-"));
  }

  /**
   * Returns the stacks, each after an empty line; none if {@code jcmd} can't get them. Blocks.
   *
   * @param file where the JVM writes all its threads
   */
  static List<String> of(ProcessTree tree, Path file) {
    return tree.running(executable -> executable.endsWith("java")).processes().stream()
        .flatMap(jvm -> dump(jvm, file).paragraphs().stream())
        .filter(stack -> stack.lines().findFirst().orElse("").contains("\" virtual "))
        .flatMap(stack -> ("\n" + stack).lines())
        .toList();
  }

  private static Stderr dump(ProcessHandle jvm, Path file) {
    String command = "Thread.dump_to_file -overwrite \"" + file.toAbsolutePath() + "\"";
    try {
      Process jcmd = new ProcessBuilder(JCMD.toString(), Long.toString(jvm.pid()), command).start();
      jcmd.onExit()
          .completeOnTimeout(jcmd, PATIENCE_SECONDS, TimeUnit.SECONDS)
          .join()
          .destroyForcibly();
      return Stderr.beginning(file);
    } catch (IOException e) {
      return new Stderr(List.of()); // the finding then lacks only the line
    }
  }
}
