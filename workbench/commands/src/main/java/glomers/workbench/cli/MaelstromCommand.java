package glomers.workbench.cli;

import glomers.workbench.analyze.Maelstrom;
import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.NamedProgram.Use;
import glomers.workbench.console.UsageException;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.NodeArchive;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code glomers maelstrom}: runs the test of {@code glomers test} with a real Maelstrom. */
@Command(
    name = "maelstrom",
    description = {
      "Tests a program under the real Maelstrom.",
      "Our solutions run with their challenge's settings, including the faults. Flags override"
          + " these settings.",
      "Release 0.2.4 lacks the faults kill and pause.",
      "Set $MAELSTROM to Maelstrom's executable or its directory, or put maelstrom on the PATH. The"
          + " workbench explains the run, and exits with Maelstrom's status."
    },
    customSynopsis = "glomers maelstrom PROGRAM [flags] [-- node args]",
    footer = {
      "  ./glomers maelstrom 3c --dry-run",
      "  MAELSTROM=~/maelstrom ./glomers maelstrom 3c",
      "  ./glomers maelstrom my-3c",
      "  ./glomers maelstrom ./my-node --challenge 3b"
    })
final class MaelstromCommand implements NodeCommand {
  @Mixin private ProgramFlags program;
  @Mixin private OwnProgramFlag own;

  @HelpSection.In(HelpSection.OUTPUT)
  @Option(names = "--dry-run", description = "Print Maelstrom's command without running it.")
  private boolean dryRun;

  @HelpSection.In(HelpSection.SEARCH)
  @Option(
      names = "--test-count",
      paramLabel = "N",
      description = "Run the test this many times (default: 1).")
  private Optional<Integer> count = Optional.empty();

  @Option(names = "--leave-db-running", description = "Leave the nodes running at the end.")
  private boolean leaveRunning;

  @HelpSection.In(HelpSection.OUTPUT)
  @Option(names = "--logging-json", description = "Write Maelstrom's log as JSON.")
  private boolean loggingJson;

  @Mixin private ScenarioFlags flags;
  @Mixin private LogFlags logs;
  @ParentCommand private Glomers glomers;

  @Override
  public Integer call() throws Exception {
    List<String> args = program.args(glomers.nodeArgs());
    NamedProgram named = program.named(own, glomers.directory());
    Scenario scenario = flags.scenario(named);
    Optional<String> problem = Maelstrom.problem(scenario);
    if (problem.isPresent()) {
      throw new UsageException(problem.get());
    }
    if (scenario.hasCrashes() && flags.value(Settings.NEMESIS).isEmpty()) {
      throw new UsageException(
          "the real Maelstrom can't run challenge crash, because a restarted node has no disk there."
              + " To test the program without crashes, use --challenge 3c");
    }

    SystemUnderTest system = named.load(args, Use.MAELSTROM);
    Optional<Path> maelstrom = Maelstrom.find(System.getenv());
    if (maelstrom.isEmpty() && !dryRun) {
      throw Maelstrom.missing();
    }
    notes(scenario).forEach(note -> System.err.println("glomers: " + note));
    NodeArchive.prepare(system, scenario.nodeCount());
    String executable = maelstrom.map(Path::toString).orElse("maelstrom");
    List<String> words = Maelstrom.command(executable, system, scenario, flagsOfItsOwn());
    System.out.println(words.stream().map(RepeatCommand::quoted).collect(Collectors.joining(" ")));
    System.out.flush();
    String test = RepeatCommand.of("test", system, scenario);
    return dryRun ? 0 : Maelstrom.runAndSummarize(words, scenario, test);
  }

  /** Notes on given flags that the command leaves out. */
  private List<String> notes(Scenario scenario) {
    List<String> notes = new ArrayList<>();
    if (flags.value(Settings.SEED).isPresent()) {
      notes.add("the real Maelstrom takes no seed, so --seed is ignored and each run is different");
    }
    if (flags.value(Settings.NEMESIS_INTERVAL).isPresent() && scenario.faults().isEmpty()) {
      notes.add("--nemesis-interval is ignored because this run has no faults");
    }
    if (scenario.hasCrashes() || scenario.faults().contains(FaultKind.PAUSE)) {
      notes.add("Maelstrom's release 0.2.4 lacks kill and pause, so you need a later version");
    }
    if (scenario.hasCrashes()) {
      notes.add("under Maelstrom, a restarted node gets neither a disk nor a topology message");
    }
    if (scenario.targets().isPresent() && dryRun) {
      notes.add(
          "the real Maelstrom does not check performance targets. See :msgs-per-op and"
              + " :stable-latencies in its results");
    }
    return notes;
  }

  private List<String> flagsOfItsOwn() {
    List<String> words = new ArrayList<>(logs.words());
    count.ifPresent(number -> words.addAll(List.of("--test-count", number.toString())));
    if (leaveRunning) {
      words.add("--leave-db-running");
    }
    if (loggingJson) {
      words.add("--logging-json");
    }
    return words;
  }
}
