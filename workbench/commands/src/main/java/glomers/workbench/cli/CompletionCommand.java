package glomers.workbench.cli;

import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code glomers generate-completion}: prints a script that bash and zsh can both evaluate. */
@Command(
    name = "generate-completion",
    description = "Prints a script that enables tab completion in bash or zsh.",
    footer = "  eval \"$(./glomers generate-completion)\"")
final class CompletionCommand implements Runnable {
  @Spec private CommandSpec command;

  @Override
  public void run() {
    String script = AutoComplete.bash(command.root().name(), command.root().commandLine());
    // In zsh, an alias takes effect only after the eval, and the option for it would change how
    // the user's own aliases complete. The script also works without compopt.
    System.out.println(script.replaceFirst("(?s)  # Make alias.*?compopt=complete\n", ""));
  }
}
