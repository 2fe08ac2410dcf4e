package glomers.workbench.cli;

import glomers.workbench.bench.Bench;
import glomers.workbench.bench.BenchConfig;
import glomers.workbench.bench.BenchException;
import glomers.workbench.bench.BenchResult;
import glomers.workbench.bench.Scaling;
import glomers.workbench.bench.ScalingConfig;
import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.NamedProgram.Use;
import glomers.workbench.console.PartNames;
import glomers.workbench.console.ProgramWord;
import glomers.workbench.console.Programs;
import glomers.workbench.console.ProgressLine;
import glomers.workbench.console.UsageException;
import glomers.workbench.console.UserException;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.Results;
import glomers.workbench.scenario.Challenge;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code glomers bench}: measures programs side by side. */
@Command(
    name = "bench",
    description = {
      "Measures the speed and memory use of programs.",
      "Without --growth, programs run as real processes and take turns, so that background load"
          + " affects them equally. By default, bench measures our solutions to 3a, 3b and 3c.",
      "The exit status is 1 if a program dies, does not reply, or replies incorrectly."
    },
    customSynopsis = "glomers bench [PROGRAM]... [flags] [-- node args]",
    footer = {
      "  ./glomers bench --quick",
      "  ./glomers bench 3b my-3b ./my-node",
      "  ./glomers bench --growth"
    })
final class BenchCommand implements NodeCommand {
  private static final int PROGRAM_FAILED = 1;

  @ParentCommand private Glomers glomers;

  @Option(names = "--quick", description = "Do a short trial run. The figures are not reliable.")
  private boolean quick;

  @Option(
      names = "--growth",
      description =
          "Measure how our solutions scale with the node count, the rate and the number of values."
              + " This takes minutes.")
  private boolean growth;

  @Option(names = "--json", description = "Print only JSON on STDOUT.")
  private boolean json;

  @Mixin private ProgramListFlags programs;

  @Override
  public Integer call() throws UserException, InterruptedException {
    try {
      return growth ? grow() : compare();
    } catch (BenchException e) {
      if (!glomers.stop().isRequestedSoon()) {
        System.err.println("glomers: " + e.getMessage());
      }
      return PROGRAM_FAILED;
    }
  }

  private int compare() throws UserException, BenchException, InterruptedException {
    List<SystemUnderTest> systems = systems();
    BenchResult result;
    try (ProgressLine line = new ProgressLine("bench")) {
      result = Bench.run(systems, quick ? BenchConfig.QUICK : BenchConfig.FULL, line::begin);
    }
    return show(result::text, result::toMap);
  }

  private int grow() throws UserException, BenchException, InterruptedException {
    if (!programs.named(glomers.directory()).isEmpty() || !glomers.nodeArgs().isEmpty()) {
      throw new UsageException("--growth measures our own solutions, and takes no programs");
    }
    List<SystemUnderTest> systems = new ArrayList<>();
    for (OurProgram part : OurProgram.parts()) {
      if (part.challenge() != Challenge.C3A) {
        systems.add(Programs.part(part, Use.SIMULATION));
      }
    }
    for (SystemUnderTest system : systems) {
      if (system.inProcess().isEmpty()) {
        throw new UsageException("our " + system.name() + " program is not on the class path");
      }
    }
    Scaling result;
    try (ProgressLine line = new ProgressLine("growth")) {
      result = Scaling.run(systems, quick ? ScalingConfig.QUICK : ScalingConfig.FULL, line::begin);
    }
    return show(result::text, result::toMap);
  }

  private int show(Supplier<String> text, Supplier<Map<String, Object>> map) {
    if (json) {
      System.out.println(Results.json(map.get()));
    } else {
      System.out.print(text.get());
    }
    return 0;
  }

  /** The programs of the command line, or else our parts. */
  private List<SystemUnderTest> systems() throws UserException {
    List<NamedProgram> named = programs.named(glomers.directory());
    if (named.isEmpty()) {
      named =
          PartNames.NAMES.stream()
              .map(it -> new ProgramWord(it, glomers.directory()).program())
              .toList();
    }
    List<SystemUnderTest> systems = new ArrayList<>();
    for (NamedProgram program : named) {
      systems.add(program.load(glomers.nodeArgs(), Use.PROCESSES));
    }
    return systems;
  }
}
