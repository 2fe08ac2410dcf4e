package glomers.workbench.instrumentation;

import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.SourceLines;
import java.util.List;

/** A loaded, {@linkplain Rewriter rewritten} program for the concurrency checks. Thread-safe. */
public record RewrittenProgram(
    LoadedProgram nodes, List<String> args, List<Site> sites, SourceLines source) {
  /** Rewrites and loads a program whose nodes will be started with {@code args}. */
  public static RewrittenProgram of(Compiled program, List<String> args) throws ProgramException {
    SourceLines source = new SourceLines(program.project().read());
    Rewriter rewriter = new Rewriter(program.classes(), source);
    LoadedProgram nodes = LoadedProgram.load(program.with(rewriter.classes()));
    return new RewrittenProgram(nodes, List.copyOf(args), rewriter.sites(), source);
  }
}
