package glomers.workbench.cli;

import glomers.workbench.analyze.Analysis;
import glomers.workbench.runner.UsageException;
import glomers.workbench.runner.UserException;
import java.nio.file.Path;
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
      "Judges a stored history again, and explains it.",
      "If the real Maelstrom's net-journal is beside the history, its messages show why values were"
          + " lost or stale. Maelstrom's logs show refused lines and exceptions. For a run of ours,"
          + " it shows the stored verdict and explanations, and names its page."
    },
    customSynopsis = "glomers analyze HISTORY [--strict] [--json] [--open]",
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./glomers analyze store/latest",
      "  ./glomers analyze ~/maelstrom/store/latest/history.edn --json"
    },
    sortOptions = false,
    mixinStandardHelpOptions = true)
final class AnalyzeCommand implements Callable<Integer> {

  @ParentCommand private Glomers glomers;

  @Parameters(
      paramLabel = "HISTORY",
      description =
          "A history.jsonl from the store, a history.edn from the real Maelstrom, or the"
              + " directory of either.")
  private Path file;

  @Option(names = "--strict", description = "Let findings make the run invalid.")
  private boolean strict;

  @Mixin private StoreFlags store;

  @Override
  public Integer call() throws UserException {
    if (!glomers.nodeArgs().isEmpty()) {
      throw new UsageException("the words after -- are for a node, but analyze runs none");
    }
    return new Analysis(file, strict, store.output()).run();
  }
}
