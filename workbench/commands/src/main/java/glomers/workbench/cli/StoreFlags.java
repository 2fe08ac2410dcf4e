package glomers.workbench.cli;

import glomers.workbench.console.Output;
import glomers.workbench.console.StoreDirectory;
import glomers.workbench.console.UsageException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The flags for the results of a run, and for the page that shows it. */
@HelpSection.In(HelpSection.OUTPUT)
final class StoreFlags {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(names = "--open", description = "Open the results page in a browser.")
  private boolean open;

  @Option(names = "--json", description = "Print only JSON on STDOUT.")
  private boolean json;

  @Option(
      names = "--store",
      paramLabel = "DIR",
      defaultValue = "store",
      description = "Where to store the results (default: store).")
  private Path store;

  @Option(names = "--no-report", description = "Don't write the results page.")
  private boolean noPage;

  /**
   * Refuses {@code --open} if there is no page, or more than one.
   *
   * @param many the flag that makes many runs, if it is given
   */
  void check(Optional<String> many) {
    if (open && noPage) {
      throw new UsageException(
          "--open can't be used with --no-report: there would be no page to open");
    }
    if (open && many.isPresent()) {
      throw new UsageException("--open needs a single run, so it can't be used with " + many.get());
    }
  }

  Output output() {
    boolean isChosen = command.commandLine().getParseResult().hasMatchedOption("--store");
    return new Output(new StoreDirectory(store, isChosen), json, !noPage, open);
  }
}
