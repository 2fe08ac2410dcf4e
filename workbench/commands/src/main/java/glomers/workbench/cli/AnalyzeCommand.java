package glomers.workbench.cli;

import glomers.workbench.analyze.Analysis;
import glomers.workbench.console.UsageException;
import glomers.workbench.console.UserException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/**
 * {@code glomers analyze}: checks a stored history again, of the workbench or of a real Maelstrom.
 */
@Command(
    name = "analyze",
    description = {
      "Checks a stored run again, and explains it.",
      "For a run of the real Maelstrom, it also reads the recorded messages and logs to show why"
          + " values were lost or stale. For a workbench run, it prints the stored verdict, the explanations and the report's path."
    },
    customSynopsis = "glomers analyze HISTORY [--strict] [--json] [--open]",
    footer = {
      "  ./glomers analyze store/latest",
      "  ./glomers analyze ~/maelstrom/store/latest/history.edn --json"
    })
final class AnalyzeCommand implements Callable<Integer> {

  @ParentCommand private Glomers glomers;

  @Parameters(
      paramLabel = "HISTORY",
      description =
          "A history.jsonl from the store, a history.edn from the real Maelstrom, or a directory"
              + " that contains either.")
  private Path file;

  @Option(
      names = "--strict",
      description = "Also fail on lesser problems, such as an exception in a handler.")
  private boolean strict;

  @Mixin private StoreFlags store;

  @Override
  public Integer call() throws UserException {
    if (!glomers.nodeArgs().isEmpty()) {
      throw new UsageException(
          "arguments after -- are passed to the nodes, but analyze runs no nodes");
    }
    return new Analysis(file, strict, store.output(), Optional.empty()).run();
  }
}
