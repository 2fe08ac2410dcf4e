package glomers.workbench.cli;

import glomers.workbench.runner.Output;
import glomers.workbench.runner.StoreDirectory;
import glomers.workbench.runner.UsageException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The flags for the results of a run, and for the page that shows it. */
final class StoreFlags {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--store",
      paramLabel = "DIR",
      defaultValue = "store",
      description = "The directory for the results (default: store).")
  private Path store;

  @Option(names = "--json", description = "Print the results as JSON, and nothing else, on STDOUT.")
  private boolean json;

  @Option(names = "--no-report", description = "Don't write the page that shows what happened.")
  private boolean noPage;

  @Option(names = "--open", description = "Open the page that shows what happened in a browser.")
  private boolean open;

  /**
   * Refuses {@code --open} if there is no page, or more than one.
   *
   * @param many the flag that makes many runs, if it is given
   */
  void check(Optional<String> many) {
    if (open && noPage) {
      throw new UsageException(
          "--open and --no-report don't go together: there is no page to open");
    }
    if (open && many.isPresent()) {
      throw new UsageException("--open is for one run, but " + many.get() + " makes many");
    }
  }

  Output output() {
    boolean isChosen = command.commandLine().getParseResult().hasMatchedOption("--store");
    return new Output(new StoreDirectory(store, isChosen), json, !noPage, open);
  }
}
