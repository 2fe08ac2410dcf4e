package glomers.workbench.cli;

import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.NamedProgram.Use;
import glomers.workbench.console.Output;
import glomers.workbench.console.ProcessTest;
import glomers.workbench.console.UsageException;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.file.ScenarioFile;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code glomers test}: tests one program as real processes, in real time. */
@Command(
    name = "test",
    description = {
      "Tests a program in real time, with one process per node.",
      "Our solutions run with their challenge's settings, including the faults. Flags override"
          + " these settings."
    },
    customSynopsis = "glomers test PROGRAM [flags] [-- node args]",
    footer = {
      "  ./glomers test 3b",
      "  ./glomers test 3b --nemesis partition --nemesis-interval 4 --seed 7",
      "  ./glomers test 3c-origin --challenge 3d",
      "  ./glomers test my-3c",
      "  ./glomers test ./my-node --challenge 3b"
    })
final class TestCommand implements NodeCommand {
  private static final int MAX_COUNT = 10_000;

  @Mixin private ProgramFlags program;
  @Mixin private OwnProgramFlag own;

  @HelpSection.In(HelpSection.SEARCH)
  @Option(
      names = "--test-count",
      paramLabel = "N",
      description = "Run the test this many times, with consecutive seeds (default: 1).")
  private int count = 1;

  @Mixin private ScenarioFlags flags;
  @Mixin private ScenarioFileFlag file;
  @Mixin private StoreFlags store;
  @Mixin private BriefFlag brief;
  @Mixin private LogFlags logs;
  @ParentCommand private Glomers glomers;

  @Override
  public Integer call() throws Exception {
    List<String> args = program.args(glomers.nodeArgs());
    NamedProgram named = program.named(own, glomers.directory());
    Optional<ScenarioFile> read = file.read();
    if (read.isPresent() && named instanceof NamedProgram.Ours) {
      args = read.get().argsFor(named.name(), args);
    }
    Scenario scenario =
        read.map(given -> flags.over(given.scenario())).orElseGet(() -> flags.scenario(named));
    ScenarioFlags.warnOfLimit(List.of(scenario));
    if (count < 1 || count > MAX_COUNT) {
      throw new UsageException("--test-count must be from 1 to " + MAX_COUNT + ", but is " + count);
    }
    Output output = store.output();
    if (output.json()) {
      brief.refuse("--json");
    }
    store.check(count > 1 ? Optional.of("--test-count") : Optional.empty());

    SystemUnderTest system = named.load(args, Use.PROCESSES);
    return new ProcessTest(system, output, logs.logs(), glomers.stop())
        .repeat(named, scenario, count, file.arguments(flags), brief.isGiven());
  }
}
